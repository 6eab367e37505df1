using Interview.Simulation.Clusters;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Simulation.Tests.Scenarios.Drills;

/// <summary>Two clients that read and write have 6 schedules; only the 2 serial ones keep both increments.</summary>
public sealed class RunDrillTests
{
    private const string Link = "lost-update";
    private const string Promised = "value-is-acknowledged";

    private readonly RunDrill _drill = Drilled.Steered(Link, Promised);

    [Theory]
    [InlineData(new ushort[] { 0, 1, 0, 0 }, true)] // A reads, B reads, A writes, B writes.
    [InlineData(new ushort[] { 1, 0, 0, 0 }, true)] // B reads, A reads, A writes, B writes.
    [InlineData(new ushort[] { 0, 0, 0, 0 }, false)] // A reads and writes, then B does.
    [InlineData(new ushort[] { 0, 1 }, false)] // Both have read: nothing is lost yet.
    public void Only_a_run_that_loses_an_increment_is_accepted(ushort[] choices, bool isAccepted)
    {
        var judged = _drill.Judge(Drilled.Run(Link, choices));

        Assert.Equal(isAccepted, judged.IsAccepted);
        Assert.Equal(choices.Length, judged.Length);
    }

    [Fact]
    public void The_shortest_run_is_searched_and_accepted()
    {
        Assert.True(_drill.Search.CanBreak);
        Assert.Equal(4, _drill.Search.Least);
        Assert.Equal((6, 4), _drill.Runs);
        Assert.True(_drill.Judge(_drill.Search.Run!).IsAccepted);
    }

    [Fact]
    public void An_atomic_increment_cannot_be_broken() =>
        Assert.False(Drilled.Steered("lost-update?style=atomic-increment", Promised).Search.CanBreak);

    [Fact]
    public void A_run_of_something_else_is_refused_with_the_reason()
    {
        var run = Drilled.Run(Link, 0, 1, 0, 0);

        Assert.Null(_drill.Refuse(run));
        Assert.Contains("not of lost-update", _drill.Refuse(run with { Scenario = "paxos" }), StringComparison.Ordinal);
        Assert.Contains("version 7", _drill.Refuse(run with { Version = 7 }), StringComparison.Ordinal);
        Assert.Contains("cannot be set up", _drill.Refuse(run with { Parameters = "n=3" }), StringComparison.Ordinal);
        Assert.Contains(
            "settings don't match", _drill.Refuse(Drilled.Run("lost-update?clients=3", 0)), StringComparison.Ordinal);
        Assert.Contains("at least one step", _drill.Refuse(run with { Choices = [] }), StringComparison.Ordinal);
        Assert.Contains("Step 2", _drill.Refuse(run with { Choices = [0, 9] }), StringComparison.Ordinal);
        Assert.Throws<ArgumentException>(() => _drill.Judge(run with { Version = 7 }));
    }

    [Fact]
    public void A_run_longer_than_allowed_breaks_it_and_is_not_accepted()
    {
        var drill = Drilled.Steered(Link, Promised, steps: 3);
        var judged = drill.Judge(Drilled.Run(Link, 0, 1, 0, 0));

        Assert.Equal((true, false, false), (judged.Breaks, judged.IsWithin, judged.IsAccepted));
        Assert.False(drill.Search.CanBreak);
    }

    // A participant that has voted yes and hears nothing waits as soon as the coordinator is down: one crash suffices.
    [Fact]
    public void A_run_may_use_so_many_faults_and_no_more()
    {
        var one = Drilled.Steered("two-phase-commit", "nobody-waits", new FaultBudget(Crash: 1));
        var none = Drilled.Steered("two-phase-commit", "nobody-waits", FaultBudget.None);

        Assert.True(one.Search.CanBreak);
        var judged = none.Judge(one.Search.Run!);
        Assert.Equal(1, judged.Faults.Crash);
        Assert.Equal((true, false), (judged.Breaks, judged.IsWithin));
        Assert.NotEqual(true, none.Search.CanBreak);
    }

    [Fact]
    public void Every_promise_has_one_name()
    {
        foreach (var scenario in ScenarioCatalog.All)
        {
            var names =
                Promise.All(scenario, Settings.Read(scenario, "").Settings).Select(promise => promise.Name).ToList();
            Assert.Equal(names, names.Distinct(StringComparer.Ordinal));
            Assert.Equal(
                scenario.Invariants.Select(invariant => invariant.Name), names.Take(scenario.Invariants.Length));
        }
    }
}
