using Interview.Architecture.Tests;
using Interview.Playback.Narrators;
using Interview.Playback.Runs;
using Interview.Playback.Stage;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

/// <summary>A scenario that's named after a mechanism opens on it working, and one change breaks it.</summary>
public sealed class MechanismOpeningTests
{
    [Theory]
    [InlineData("paxos", "adopt=off")]
    [InlineData("logical-clocks", "infer=lamport")]
    [InlineData("hlc", "stamp=physical")]
    [InlineData("raft-figure8", "rule=any-term")]
    [InlineData("raft-leader-crash", "serial=off")]
    [InlineData("redlock", "restart=without-fsync")]
    [InlineData("rolling-deploy", "plan=copy-first")]
    [InlineData("unique-ids", "scheme=clock")]
    [InlineData("schema-change", "lock-timeout=0")]
    [InlineData("health-checks", "threshold=3")]
    public void One_change_breaks_a_working_opening(string id, string change)
    {
        var story = ShippedContent.Bank.Stories.Single(story => story.Slug == id);
        var scenario = ScenarioCatalog.Find(id)!;
        var opening = ScenarioView.GetOpeningQuery(scenario, story);

        Assert.Contains(Judge(opening), new[] { DesignOutcome.Holds, DesignOutcome.Normal });
        Assert.Equal(DesignOutcome.Breaks, Judge($"{change}&{opening}"));

        DesignOutcome Judge(string query)
        {
            var settings = Settings.Read(scenario, query).Settings;
            return Narrator.Create(story, settings, scenario.Run(settings, SituationRunCache.Seed)).Summarize().Outcome;
        }
    }
}
