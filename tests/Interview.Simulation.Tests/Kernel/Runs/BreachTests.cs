using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Tests.Fixtures;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Kernel.Runs;

/// <summary>
/// A sends Ping(0), B counts to 1 and replies, and A counts to 1 and sends Ping(1). One message is in flight.
/// </summary>
public sealed class BreachTests
{
    [Fact]
    public void A_step_that_breaks_a_property_is_marked_on_the_lane_of_its_last_event()
    {
        var run = Play(Never("B counts", 1)).Replay([0, 0]);

        var broken = run.Trace.Events[5];
        Assert.Equal((TraceEventKind.Violation, 1), (broken.Kind, broken.Lane));
        Assert.Contains("B counts", broken.Text, StringComparison.Ordinal);
        Assert.Equal("B send: 0", run.Trace.Lines()[4]);
        Assert.Single(run.Trace.Events, other => other.Kind == TraceEventKind.Violation);

        run.Back();
        Assert.Equal(5, run.Trace.FirstViolation());
        run.Back();
        Assert.Null(run.Trace.FirstViolation());
    }

    [Fact]
    public void What_comes_after_a_mark_keeps_its_cause_and_counts_the_mark_where_it_knows_of_it()
    {
        var events = Play(Never("B counts", 1)).Replay([0, 0, 0]).Trace.Events;

        Assert.Equal(
            ["2,4", "3,3", "4,3", "4,5", "4,6"], events.Skip(5).Select(other => string.Join(',', other.Stamp)));
        Assert.Equal([null, 4, null, 7, null], events.Skip(5).Select(other => other.Cause));
        Assert.Equal(["B", "1"], Outline.Stated(events[8].Text));
    }

    [Fact]
    public void What_can_happen_next_is_told_without_a_mark_and_with_the_cause_that_it_has_in_the_trace()
    {
        var run = Play(Never("B counts", 1)).Start();
        Assert.Equal(TraceEventKind.Receive, Assert.Single(run.Options).Event!.Kind);

        run.Choose(0);
        run.Choose(0);

        Assert.Equal(7, Assert.Single(run.Options).Event!.Cause);
        Assert.Equal("A send: 1 B", run.Trace.Lines()[7]);
    }

    [Fact]
    public void Properties_that_one_step_breaks_are_marked_one_after_the_other()
    {
        var run = Play(Never("B counts", 1), Never("B has counted", 1)).Replay([0]);

        Assert.Collection(
            run.Trace.Events.Skip(5),
            first => Assert.Contains("B counts", first.Text, StringComparison.Ordinal),
            second => Assert.Contains("B has counted", second.Text, StringComparison.Ordinal));
        Assert.Equal(["2,4", "2,5"], run.Trace.Events.Skip(5).Select(other => string.Join(',', other.Stamp)));
    }

    [Fact]
    public void A_property_that_the_start_breaks_is_marked_before_the_first_step()
    {
        var run = Play(Never("somebody is there", 0) with { Text = "Nobody is there." }).Start();

        Assert.Contains("Nobody is there", run.Trace.Events[^1].Text, StringComparison.Ordinal);
        Assert.Equal(3, run.Trace.FirstViolation());
    }

    /// <summary>Creates the property that B never reaches the given count.</summary>
    private static Property<ClusterState<int, Ball>> Never(string name, int number) =>
        new(name, PropertyKind.Never, state => state.Nodes[1] == number);

    private static Model<ClusterState<int, Ball>, ClusterAction> Play(
        params ReadOnlySpan<Property<ClusterState<int, Ball>>> properties)
    {
        var system = new ClusterSystem<int, Ball>(new PingPongNode(), new ClusterOptions(2, Network.Unordered));
        return new(system, system, [.. properties]);
    }
}
