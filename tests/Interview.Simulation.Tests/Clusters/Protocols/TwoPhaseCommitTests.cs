using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Clusters.Protocols;

public sealed class TwoPhaseCommitTests
{
    private const long Second = 1_000_000;

    [Fact]
    public void Two_participants_agree_whoever_crashes_once_and_whatever_is_delayed_or_repeated()
    {
        var found = Search(new CommitNode(new CommitOptions(2) { PeersTalk = true }));

        Assert.True(found.Complete);
        Assert.All(found.Verdicts.Take(2), verdict => Assert.Equal(Outcome.Holds, verdict.Outcome));
        Assert.Equal(Outcome.Witness, found.Verdicts[2].Outcome);
    }

    [Fact]
    public void The_shortest_way_to_a_commit_asks_votes_logs_and_tells()
    {
        // The request is sent and received, and so is the vote. The decision is logged, sent, and received.
        var found = Search(new CommitNode(new CommitOptions(1)));

        Assert.Equal(1 + 1 + 1 + 1 + 1 + 1, found.Verdicts[2].Path!.Actions.Length);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Three_coordinators_and_one_participant_agree_when_the_second_takes_over_from_the_first()
    {
        var options = new CommitOptions(1) { Coordinators = 3 };
        // A permanent coordinator crash is equivalent to its messages never arriving.
        var found = Search(
            new CommitNode(options),
            crashes: 0,
            state => state.Nodes.OfType<Coordinator>().All(coordinator => coordinator.Promised <= 1));

        Assert.True(found.Complete);
        Assert.All(found.Verdicts.Take(2), verdict => Assert.Equal(Outcome.Holds, verdict.Outcome));
    }

    [Fact]
    public void A_participant_that_decides_alone_while_in_doubt_breaks_the_agreement()
    {
        var found = Search(new MutatedCommit(
            new CommitNode(new CommitOptions(2)),
            (before, input, after) => before is Participant { IsInDoubt: true } && input.Kind == InputKind.Timer
                ? new Participant(ParticipantPhase.Aborted)
                : after));

        Assert.Equal(Outcome.Violated, found.Verdicts[0].Outcome);
    }

    [Fact]
    public void A_coordinator_that_tells_before_it_logs_breaks_the_agreement()
    {
        var found = Search(new MutatedCommit(
            new CommitNode(new CommitOptions(2)),
            (_, _, after) => after is Coordinator one
                ? one with { LoggedIn = -1, Logged = CommitDecision.None }
                : after));

        Assert.Equal(Outcome.Violated, found.Verdicts[0].Outcome);
    }

    [Theory]
    [InlineData(1, false), InlineData(1, true), InlineData(3, true)]
    public void Everybody_decides_alike_in_the_end_however_long_messages_take_and_whoever_crashes(
        int coordinators, bool peersTalk)
    {
        var (options, commits) = (new CommitOptions(3) { Coordinators = coordinators, PeersTalk = peersTalk }, 0);
        for (var seed = 0UL; seed < 200; seed++)
        {
            var run = new TimedRun<CommitProcess, CommitMessage>(
                new CommitNode(options),
                new TimedOptions(options.Processes)
                {
                    Latency = new ExponentialLatency(20_000),
                    DropProbability = .05,
                    DuplicateProbability = .05,
                    Faults = FaultScript.Random(seed, options.Processes, 5 * Second, Second / 2, Second / 5),
                },
                seed);
            run.RunUntil(40 * Second);

            Assert.True(CommitSafety.AllAgree(run.States.ToArray()), $"Seed {seed}");
            Assert.Equal(0, CommitSafety.InDoubt(run.States.ToArray()));
            commits += run.States[^1] is Participant { Phase: ParticipantPhase.Committed } ? 1 : 0;
        }

        Assert.InRange(commits, 50, 195);
    }

    private static Exploration<ClusterState<CommitProcess, CommitMessage>, ClusterAction> Search(
        INode<CommitProcess, CommitMessage> node,
        int crashes = 1,
        Func<ClusterState<CommitProcess, CommitMessage>, bool>? within = null)
    {
        var options = node is MutatedCommit mutated ? mutated.Options : ((CommitNode)node).Options;
        return Explorer.Search(
            new ClusterSystem<CommitProcess, CommitMessage>(
                node,
                new ClusterOptions(options.Processes, Network.UnorderedDuplicating)
                {
                    Faults = new FaultBudget(Crash: crashes),
                })
            {
                Within = within,
            },
            [
                .. CommitSafety.Properties,
                new("somebody commits", PropertyKind.Reachable, state =>
                    state.Nodes.Any(process => process is Participant { Phase: ParticipantPhase.Committed })),
            ],
            new ExploreOptions(),
            TestContext.Current.CancellationToken);
    }

    /// <summary>The protocol with an injected bug.</summary>
    private sealed class MutatedCommit(
        CommitNode node, Func<CommitProcess, Input<CommitMessage>, CommitProcess, CommitProcess> change)
        : INode<CommitProcess, CommitMessage>
    {
        public CommitOptions Options => node.Options;

        public CommitProcess Start(int self, Effects<CommitMessage> effects) => node.Start(self, effects);

        public CommitProcess On(
            int self, in CommitProcess state, in Input<CommitMessage> input, Effects<CommitMessage> effects) =>
            change(state, input, node.On(self, state, input, effects));

        public CommitProcess Restart(int self, in CommitProcess crashed, Effects<CommitMessage> effects) =>
            node.Restart(self, crashed, effects);

        public void AddTo(in CommitProcess state, Fingerprint digest) => node.AddTo(state, digest);

        public void AddTo(in CommitMessage message, Fingerprint digest) => node.AddTo(message, digest);
    }
}
