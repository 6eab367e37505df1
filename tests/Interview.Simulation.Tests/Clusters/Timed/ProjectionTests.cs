using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.AbdRegister;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Clusters.Timed;

/// <summary>
/// Every timed run is also an untimed run: the untimed driver can replay its choices as enabled actions and reach the
/// same state. Clusters and protocols are random.
/// </summary>
public sealed class ProjectionTests
{
    private const int MaxEvents = 150;

    [Fact]
    public void It_is_so_for_random_protocols() => ForAll((seed, processes) =>
        IsARunWithoutTime(new TableNode(seed, processes), seed, processes));

    [Fact]
    public void It_is_so_for_ping_pong() => ForAll((seed, _) =>
        IsARunWithoutTime(new PingPongNode(), seed, processes: 2));

    [Fact]
    public void It_is_so_for_a_register_with_one_copy() => ForAll((seed, clients) =>
        IsARunWithoutTime(new SingleCopyNode(2), seed, 2 + clients));

    [Fact]
    public void It_is_so_for_the_ABD_register() => ForAll((seed, clients) =>
        IsARunWithoutTime(new AbdNode(3), seed, 3 + clients));

    [Fact]
    public void It_is_so_for_the_Paxos_register() => ForAll((seed, clients) =>
        IsARunWithoutTime(new PaxosNode(3), seed, 3 + clients));

    private static void ForAll(Action<ulong, int> holds) =>
        Prop.ForAll<ulong, byte>((seed, size) => holds(seed, 1 + (size % 4))).QuickCheckThrowOnFailure();

    private static void IsARunWithoutTime<TState, TMessage>(
        INode<TState, TMessage> node, ulong seed, int processes)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        var run = new TimedRun<TState, TMessage>(
            node, RandomClusters.Options(seed, processes), seed, TimedRecordings.Choices);
        while (run.Events < MaxEvents && run.Step())
        {
        }

        var system = run.Untimed();
        var state = system.Initial;
        var enabled = new List<ClusterAction>();
        foreach (var choice in run.Choices!.Value)
        {
            enabled.Clear();
            system.Enabled(state, enabled);
            Assert.Contains(choice, enabled);
            Assert.True(system.TryApply(state, choice, out state), $"{choice} has no effect.");
        }

        Assert.Equal(run.ToClusterState(), state);
        Assert.Equal(run.States.ToArray(), state.Nodes);
    }
}
