using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Clusters.Protocols;

/// <summary>The counts are those that Stateright publishes for its ping-pong model.</summary>
public sealed class PingPongTests
{
    [Theory]
    [InlineData(5, Network.Unordered, false, 11)]
    [InlineData(5, Network.Ordered, false, 11)]
    [InlineData(1, Network.UnorderedDuplicating, true, 14)]
    [InlineData(5, Network.UnorderedDuplicating, true, 4_094)]
    public void The_number_of_distinct_states_is_the_published_one(
        int most, Network network, bool losesMessages, int distinct) =>
        Assert.Equal(distinct, Search(System(most, network, losesMessages ? Lossy : FaultBudget.None)).Distinct);

    [Fact]
    public void The_counts_never_differ_by_more_than_one_on_any_network()
    {
        foreach (var network in Enum.GetValues<Network>())
        {
            var system = System(4, network, new FaultBudget(Drop: 2, Duplicate: 2, Crash: 1));

            Assert.Equal(
                Outcome.Holds,
                Search(system, PropertyKind.Always, state => Math.Abs(state.Nodes[0] - state.Nodes[1]) <= 1)
                    .Verdicts[0].Outcome);
        }
    }

    [Fact]
    public void The_highest_count_is_reached_in_one_step_each()
    {
        var system = System(5, Network.Unordered, FaultBudget.None);

        Assert.Equal(
            10,
            Search(system, PropertyKind.Reachable, state => state.Nodes[0] == 5).Verdicts[0].Path!.Actions.Length);
    }

    [Fact]
    public void A_run_is_told_with_the_sending_of_every_message_and_what_it_changed()
    {
        var system = System(2, Network.Unordered, Lossy);
        var narrator = system.Narrate();
        var state = system.Initial;
        foreach (var kind in new[] { ClusterActionKind.Deliver, ClusterActionKind.Deliver, ClusterActionKind.Drop })
        {
            var actions = new List<ClusterAction>();
            system.Enabled(state, actions);
            var action = actions.Find(action => action.Kind == kind);
            Assert.True(system.TryApply(state, action, out var next));
            narrator.Step(state, action, next);
            state = next;
        }

        var trace = narrator.Build();

        Assert.Equal(
            [
                "A local {count = 0}",
                "A send: 0 B",
                "B local {count = 0}",
                "B receive from A: 0 {count = 1}",
                "B send: 0",
                "A receive from B: 0 {count = 1}",
                "A send: 1 B",
                "B drop from A: 1",
            ],
            trace.Lines());
        Assert.Equal([null, null, null, 1, null, 4, null, 6], trace.Events.Select(happened => happened.Cause));
    }

    [Fact]
    public void A_message_that_would_be_ignored_says_why()
    {
        var system = System(5, Network.UnorderedDuplicating, FaultBudget.None);
        Assert.True(system.TryApply(system.Initial, Only(system, system.Initial), out var state));
        var disabled = new List<DisabledAction>();

        system.Disabled(state, disabled);

        Assert.Equal("B gets Ping(0) from A", Assert.Single(disabled).Name);
        Assert.Equal("B has counted to 1 and only accepts that number.", disabled[0].Reason);
    }

    private static readonly FaultBudget Lossy = new(Drop: FaultBudget.Unlimited);

    private static ClusterSystem<int, Ball> System(int most, Network network, FaultBudget faults) =>
        new(new PingPongNode(), new ClusterOptions(2, network) { Faults = faults })
        {
            Within = state => state.Nodes.All(count => count <= most),
        };

    private static Exploration<ClusterState<int, Ball>, ClusterAction> Search(
        ClusterSystem<int, Ball> system,
        PropertyKind kind = PropertyKind.Always,
        Func<ClusterState<int, Ball>, bool>? holds = null) => Explorer.Search(
            system,
            [new("the property", kind, holds ?? (_ => true))],
            new ExploreOptions(),
            TestContext.Current.CancellationToken);

    private static ClusterAction Only(ClusterSystem<int, Ball> system, ClusterState<int, Ball> state)
    {
        var actions = new List<ClusterAction>();
        system.Enabled(state, actions);
        return Assert.Single(actions);
    }
}
