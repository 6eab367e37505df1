using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.AbdRegister;
using Interview.Simulation.Clusters.Protocols.Registers;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Histories;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Tests.Fixtures;
using LegalOutcome = Interview.Simulation.Histories.Outcome;
using Outcome = Interview.Simulation.Kernel.Search.Outcome;

namespace Interview.Simulation.Tests.Clusters.Protocols;

/// <summary>
/// The counts are those that Stateright publishes for its models of these registers; those in the table of other sizes
/// come from a search written independently, over sets and tuples.
/// </summary>
public sealed class RegisterTests
{
    [Fact]
    public void A_register_with_one_copy_is_linearizable_in_all_93_states()
    {
        var found = Search(new SingleCopyNode(1), clients: 2);

        Assert.Equal((93, 121, 9), (found.Distinct, found.Generated, found.Depth));
        Assert.Equal(Outcome.Holds, found.Verdicts[0].Outcome);
    }

    [Fact]
    public void Two_copies_that_do_not_talk_are_found_out_in_four_actions()
    {
        var found = Search(new SingleCopyNode(2), clients: 2);

        var verdict = found.Verdicts[0];
        Assert.Equal(Outcome.Violated, verdict.Outcome);
        Assert.Equal(
            ["S1 gets Put(A) from C1", "C1 gets PutOk from S1", "S2 gets Get from C1", "C1 gets GetOk(-) from S2"],
            Names(new SingleCopyNode(2), clients: 2, verdict.Path!));
    }

    [Fact]
    public void The_published_counterexample_with_the_other_client_is_one_too()
    {
        var system = System(new SingleCopyNode(2), clients: 2);
        var state = system.Initial;
        foreach (var (process, from) in new[] { (1, 3), (3, 1), (0, 3), (3, 0) })
        {
            Assert.True(IsLinearizable(state.History));
            var message = Assert.Single(state.InFlight, envelope => envelope.To == process && envelope.From == from);
            var delivery = new ClusterAction(ClusterActionKind.Deliver, process, from, message.Digest);
            Assert.True(system.TryApply(state, delivery, out state));
        }

        Assert.False(IsLinearizable(state.History));
    }

    [Fact]
    public void Calls_and_returns_are_put_on_one_line_as_they_were_seen()
    {
        // C1 writes A, then C2 writes B while C1 reads; C2 has seen the write of A only.
        var history = ClientHistory.Empty(2)
            .Invoke(0, 'A').Return(0, 0).Invoke(0, 0).Invoke(1, 'B').Return(0, 'B').Return(1, 0);

        Assert.Equal(
            [
                new RecordedOperation(0, 'A', Call: 0, Result: 0, Return: 1),
                new RecordedOperation(0, 0, Call: 2, Result: 'B', Return: 4),
                new RecordedOperation(1, 'B', Call: 3, Result: 0, Return: 5),
            ],
            history.OnOneLine());
    }

    [Fact]
    public void An_operation_that_its_client_gave_up_on_has_no_return()
    {
        var history = ClientHistory.Empty(1).Invoke(0, 'A').Invoke(0, 0).Return(0, 'A');

        Assert.Equal(
            [
                new RecordedOperation(0, 'A', Call: 0, Result: null, Return: null),
                new RecordedOperation(0, 0, Call: 1, Result: 'A', Return: 2),
            ],
            history.OnOneLine());
        Assert.True(IsLinearizable(history));
    }

    [Fact]
    public void An_ABD_register_stays_linearizable_when_messages_are_lost_and_repeated_and_a_server_crashes()
    {
        for (var seed = 0UL; seed < 200; seed++)
        {
            var unlucky = (int)(seed % 3);
            var run = new TimedRun<RegisterProcess<AbdServer>, RegisterMessage<AbdMessage>>(
                new AbdNode(3),
                new TimedOptions(6)
                {
                    Latency = new ExponentialLatency(2_000),
                    DropProbability = .02,
                    DuplicateProbability = .1,
                    Faults = [ScheduledFault.Crash(3_000, unlucky), ScheduledFault.Restart(9_000, unlucky)],
                },
                seed);
            run.RunUntil(1_000_000);

            Assert.True(IsLinearizable(run.Operations), $"Seed {seed}");
        }
    }

    [Fact]
    public void The_ABD_register_with_two_servers_is_linearizable_in_all_544_states()
    {
        var found = Search(new AbdNode(2), clients: 2);

        Assert.Equal(544, found.Distinct);
        Assert.Equal(Outcome.Holds, found.Verdicts[0].Outcome);
    }

    [Fact]
    public void Paxos_with_three_servers_is_linearizable_in_all_16_668_states()
    {
        var found = Search(new PaxosNode(3), clients: 2);

        Assert.Equal((16_668, 32_971, 21), (found.Distinct, found.Generated, found.Depth));
        Assert.Equal(Outcome.Holds, found.Verdicts[0].Outcome);
        Assert.Equal(Outcome.Witness, found.Verdicts[1].Outcome);
        Assert.Equal(8, found.Verdicts[1].Path!.Actions.Length);
    }

    [Theory]
    [InlineData("single copy", 1, 3, Network.Unordered, 0, 4_243, 6_778, 13)]
    [InlineData("single copy", 2, 2, Network.Unordered, 0, 62, 81, 9)]
    [InlineData("single copy", 2, 3, Network.Unordered, 0, 2_519, 4_085, 13)]
    [InlineData("single copy", 1, 2, Network.Unordered, 1, 157, 283, 9)]
    [InlineData("single copy", 1, 2, Network.Unordered, FaultBudget.Unlimited, 168, 325, 9)]
    [InlineData("ABD", 2, 2, Network.Ordered, 0, 620, 883, 25)]
    [InlineData("ABD", 3, 1, Network.Unordered, 0, 1_449, 3_728, 17)]
    [InlineData("ABD", 2, 2, Network.Unordered, 1, 1_059, 2_196, 25)]
    [InlineData("Paxos", 2, 2, Network.Unordered, 0, 111, 137, 14)]
    [InlineData("Paxos", 3, 1, Network.Unordered, 0, 265, 482, 14)]
    [InlineData("Paxos", 3, 1, Network.Ordered, 0, 237, 512, 15)]
    public void Other_sizes_networks_and_losses_are_counted_too(
        string register, int servers, int clients, Network network, int losses, int distinct, int generated, int depth)
    {
        var options = new ClusterOptions(servers + clients, network) { Faults = new FaultBudget(Drop: losses) };
        var counts = register switch
        {
            "single copy" => Count(new SingleCopyNode(servers), options),
            "ABD" => Count(new AbdNode(servers), options),
            _ => Count(new PaxosNode(servers), options),
        };

        Assert.Equal((distinct, generated, depth, true), counts);
    }

    private static (long Distinct, long Generated, int Depth, bool Complete) Count<TServer, TInternal>(
        RegisterNode<TServer, TInternal> node, ClusterOptions options)
        where TServer : class, IEquatable<TServer>
        where TInternal : struct, IEquatable<TInternal>
    {
        var system = new ClusterSystem<RegisterProcess<TServer>, RegisterMessage<TInternal>>(node, options);
        var found = Explorer.Search(system, [], new ExploreOptions(), TestContext.Current.CancellationToken);
        return (found.Distinct, found.Generated, found.Depth, found.Complete);
    }

    private static Exploration<ClusterState<RegisterProcess<TServer>, RegisterMessage<TInternal>>, ClusterAction>
        Search<TServer, TInternal>(RegisterNode<TServer, TInternal> node, int clients)
        where TServer : class, IEquatable<TServer>
        where TInternal : struct, IEquatable<TInternal>
    {
        // Many states have the same history; each is judged once.
        var judged = new Dictionary<ulong, bool>();
        return Explorer.Search(
            System(node, clients),
            [
                new("the register is linearizable", PropertyKind.Always, state =>
                    judged.TryGetValue(state.History.Digest, out var isLinearizable)
                        ? isLinearizable
                        : judged[state.History.Digest] = IsLinearizable(state.History)),
                new("a value is read", PropertyKind.Reachable, state => state.InFlight.Any(envelope =>
                    envelope.Message is { Kind: RegisterMessageKind.GetOk, Value: not RegisterValue.Empty })),
            ],
            new ExploreOptions(),
            TestContext.Current.CancellationToken);
    }

    private static ClusterSystem<RegisterProcess<TServer>, RegisterMessage<TInternal>> System<TServer, TInternal>(
        RegisterNode<TServer, TInternal> node, int clients)
        where TServer : class, IEquatable<TServer>
        where TInternal : struct, IEquatable<TInternal> =>
        new(node, new ClusterOptions(node.Servers + clients, Network.Unordered));

    private static IEnumerable<string> Names<TServer, TInternal>(
        RegisterNode<TServer, TInternal> node,
        int clients,
        Path<ClusterState<RegisterProcess<TServer>, RegisterMessage<TInternal>>, ClusterAction> path)
        where TServer : class, IEquatable<TServer>
        where TInternal : struct, IEquatable<TInternal> =>
        path.Actions.Select((action, i) => System(node, clients).Name(path.States[i], action));

    private static bool IsLinearizable(ClientHistory history) => IsLinearizable(history.OnOneLine());

    private static bool IsLinearizable(IEnumerable<RecordedOperation> operations) => Consistency.Linearizable(
        RegisterHistory.Model,
        RegisterHistory.Of(operations),
        cancel: TestContext.Current.CancellationToken).Outcome == LegalOutcome.Legal;
}
