using System.Collections.Immutable;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Simulation.Tests.Scenarios.Drills;

public sealed class FixDrillTests
{
    // A is paused from 2 s to 17 s and can't renew, so only fencing rejects its late write.
    private readonly FixDrill _lease = Drill("lease-and-fence?pause=15", ["renewal=on", "fencing=on", "announce=on"]);

    [Fact]
    public void The_fence_alone_is_the_fewest()
    {
        Assert.Equal([1], Assert.Single(_lease.Fewest));
        var judged = _lease.Judge([1]);
        Assert.Equal((true, true), (judged.Solves, judged.IsFewest));
    }

    [Fact]
    public void More_than_needed_solves_and_is_not_the_fewest()
    {
        var judged = _lease.Judge([0, 1]);

        Assert.Equal((true, false), (judged.Solves, judged.IsFewest));
    }

    [Fact]
    public void Too_little_names_what_is_still_broken()
    {
        var judged = _lease.Judge([0]);

        Assert.False(judged.Solves);
        Assert.Contains(judged.Broken, verdict => verdict.Invariant.Name == "tokens-in-order");
    }

    // W = 2 and R = 2 overlap and tolerate one of three replicas being down. W = 3 overlaps but doesn't.
    [Fact]
    public void A_fix_that_stops_the_work_does_not_count()
    {
        var drill = Drill("quorum?n=3&w=1&r=1&down=1", ["w=2&r=2", "w=3", "r=3"], "works", "both");

        Assert.Equal([0], Assert.Single(drill.Fewest));
        Assert.Equal("What works now: both", Assert.Single(drill.Judge([1]).Unmet).Condition.Text.Replace(
            drill.Still[0].Fact.Label, "What works now", StringComparison.Ordinal));
    }

    [Fact]
    public void Two_that_set_the_same_parameter_exclude_each_other()
    {
        var drill = Drill("quorum?n=3&w=1&r=1", ["w=2&r=2", "w=3"]);

        Assert.Contains("Two of these conflict", drill.Refuse([0, 1]), StringComparison.Ordinal);
        Assert.Throws<ArgumentException>(() => drill.Judge([0, 1]));
        Assert.Null(drill.Refuse([1]));
        Assert.Equal(2, drill.Fewest.Length);
    }

    [Fact]
    public void What_cannot_be_set_is_no_mitigation()
    {
        Assert.Throws<ArgumentException>(() => Drill("quorum", ["w=9"]));
        Assert.Throws<ArgumentException>(() => Drill("quorum", ["fence=on"]));
        Assert.Throws<ArgumentException>(() => Drill("quorum", []));
    }

    [Theory]
    [InlineData("1", true)]
    [InlineData(">= 1", true)]
    [InlineData("> 1", false)]
    [InlineData("<2", true)]
    [InlineData("<= 0.5", false)]
    public void A_condition_compares_the_fact(string text, bool isMet)
    {
        // 2 + 2 - 3 = 1.
        var run = Ran.Scenario("quorum", "n=3&w=2&r=2");

        Assert.Equal(isMet, FactCondition.Read(run.Find("overlap")!.Definition, text).IsMetBy(run));
    }

    [Theory]
    [InlineData("")]
    [InlineData(">=")]
    [InlineData("> many")]
    public void A_condition_needs_a_value(string text) => Assert.Throws<FormatException>(
        () => FactCondition.Read(ScenarioCatalog.Find("quorum")!.Facts[0], text));

    private static FixDrill Drill(
        string link, ImmutableArray<string> changes, string? fact = null, string value = "")
    {
        var (scenario, settings) = Drilled.Set(link);
        return new FixDrill(
            scenario,
            settings,
            [.. changes.Select(change => new Mitigation(change))],
            [],
            fact is null
                ? []
                : [FactCondition.Read(scenario.Facts.Single(definition => definition.Name == fact), value)]);
    }
}
