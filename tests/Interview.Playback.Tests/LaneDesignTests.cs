using Interview.Architecture.Tests;
using Interview.Playback.Narrators;
using Interview.Playback.Widgets;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

public sealed class LaneDesignTests
{
    private static readonly DesignOutcome[] BestToWorst =
        [DesignOutcome.Holds, DesignOutcome.Lucky, DesignOutcome.Unavailable, DesignOutcome.Breaks];

    [Theory]
    [InlineData("arrival-order", "store=wall-clock", "skew=5", "store=sequence-guard")]
    [InlineData("arrival-order", "offline=on&device=3", "offline=off", "store=sequence-guard")]
    [InlineData("cache-race", "policy=delete-twice", "stall=10", "ttl=60")]
    [InlineData("cache-race", "policy=delete-twice&ttl=61", "stall=10", "policy=lease")]
    [InlineData("continuous-batching", "long=100", "long=200", "batching=continuous")]
    [InlineData("continuous-batching", "batches=1", "batches=2", "batching=continuous")]
    [InlineData("heartbeats", "missed=4&pause=3.5", "pause=4", "missed=5")]
    [InlineData("hlc", "script=even-clocks", "ahead-a=10", "stamp=hybrid")]
    [InlineData("logical-clocks", "script=a1-b2--ab", "script=ring", "infer=vector")]
    [InlineData("lww-skew", "skew=0", "skew=5", "stamp=one-owner")]
    [InlineData("lww-skew", "skew=0&stamp=hybrid", "skew=5", "heard=on")]
    [InlineData("monotonic-reads", "lag-b=1", "lag-b=2", "routing=max-position")]
    [InlineData("saga", "k=1", "k=2", "pending=on")]
    [InlineData("schema-change", "report=0", "report=60", "lock-timeout=500")]
    [InlineData("two-phase-commit", "crash=p4&peers=on", "crash=p2", "replicated=on")]
    public void A_lucky_design_breaks_under_other_conditions_and_its_fix_holds_under_both(
        string id, string query, string conditions, string fix)
    {
        var widget = CreateWidget(id);

        Assert.Equal(DesignOutcome.Lucky, GetOutcome(widget, query));
        Assert.Equal(DesignOutcome.Breaks, GetOutcome(widget, $"{conditions}&{query}"));
        Assert.Equal(DesignOutcome.Holds, GetOutcome(widget, $"{fix}&{query}"));
        Assert.Equal(DesignOutcome.Holds, GetOutcome(widget, $"{fix}&{conditions}&{query}"));
        Assert.Contains("lucky", widget.Story!.Legend.Keys, StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("arrival-order", "store=wall-clock", "skew")]
    [InlineData("cache-race", "policy=delete-twice", "stall")]
    [InlineData("fan-out", "hedging=after-p95", "slow")]
    [InlineData("fan-out", "spare=5", "width")]
    [InlineData("heartbeats", "missed=4", "loss")]
    [InlineData("heartbeats", "missed=4", "pause")]
    [InlineData("hlc", "script=even-clocks", "ahead-a")]
    [InlineData("lsm-tree", "compaction=leveled", "levels")]
    [InlineData("lsm-tree", "compaction=tiered", "rate")]
    [InlineData("lww-skew", "stamp=hybrid", "skew")]
    [InlineData("monotonic-reads", "routing=random", "lag-b")]
    [InlineData("saga", "pending=on&retry=off", "q")]
    [InlineData("schema-change", "lock-timeout=0", "report")]
    [InlineData("schema-change", "lock-timeout=500", "rate")]
    public void More_stress_never_improves_the_outcome(string id, string query, string setting)
    {
        var widget = CreateWidget(id);

        var ranks = widget.Controls.Single(control => control.Name == setting).Values
            .Select(value => Array.IndexOf(BestToWorst, GetOutcome(widget, $"{setting}={value}&{query}")))
            .ToList();

        Assert.Equal(ranks.Order(), ranks);
        Assert.NotEqual(ranks[0], ranks[^1]);
    }

    private static WidgetDefinition CreateWidget(string id) =>
        new(ScenarioCatalog.Find(id)!, ShippedContent.Bank.Stories.Single(story => story.Slug == id));

    private static DesignOutcome GetOutcome(WidgetDefinition widget, string query)
    {
        var settings = Settings.Read(widget.Scenario, query).Settings;
        return Narrator.Create(widget.Story, settings, widget.Scenario.Run(settings, seed: 1)).Summarize().Outcome;
    }
}
