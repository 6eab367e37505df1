using Interview.Architecture.Tests;
using Interview.Playback.Narrators;
using Interview.Playback.Widgets;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

public sealed class ReplicationAndRaceOutcomeTests
{
    [Theory]
    [InlineData("cluster-size", "n=5&down=", "0 2 3 5", "Holds Holds Unavailable Unavailable")]
    [InlineData("duplicate-delivery", "consumer=external-effect&crash=after-step-", "1 2 3", "Lucky Breaks Lucky")]
    [InlineData("duplicate-delivery", "consumer=external-effect&downstream-key=", "off on", "Lucky Holds")]
    [InlineData("failover-loss", "lag=", "0 0.1 10", "Lucky Breaks Breaks")]
    [InlineData("failover-loss", "lag=0&promoted=other&mode=", "semi-sync any-1 majority-log", "Lucky Lucky Holds")]
    [InlineData("last-item", "stock=", "1 2 3", "Breaks Lucky Lucky")]
    [InlineData("last-item", "isolation=serializable&stock=", "1 3", "Holds Holds")]
    [InlineData("outbox-relay", "crash=on&relay=", "shared by-key by-number log", "Breaks Holds Breaks Holds")]
    [InlineData("pbs", "spreads=on&read-delay=", "0 500 1000", "Breaks Breaks Holds")]
    [InlineData("pbs", "spreads=on&delay=0&w=", "1 2 3", "Lucky Lucky Holds")]
    [InlineData("quorum-inversion", "progress=", "1 2 3", "Breaks Lucky Lucky")]
    [InlineData("quorum-inversion", "readers=", "same-set leader", "Lucky Holds")]
    [InlineData("quorum-inversion", "n=5&r=3&write-back=on&w=", "2 3", "Unavailable Holds")]
    [InlineData("read-your-writes", "strategy=leader-window&lag=", "0 10 11", "Lucky Lucky Breaks")]
    [InlineData("shuffle-sharding", "assignment=shuffled&servers=", "4 6 7 100", "Breaks Breaks Holds Holds")]
    [InlineData("stale-leader", "read-at=", "0 2000 30000", "Lucky Breaks Lucky")]
    [InlineData("stale-leader", "read=lease-slow-clock&clock-rate=", "0 0.4 0.5 1", "Breaks Lucky Holds Holds")]
    [InlineData("version-check", "arrival=lockstep&retries=2&writers=", "2 3 4", "Holds Holds Unavailable")]
    public void A_setting_moves_the_outcome_in_the_expected_direction(
        string id, string prefix, string values, string outcomes) =>
        Assert.Equal(outcomes, string.Join(' ', values.Split(' ').Select(value => GetOutcome(id, prefix + value))));

    [Theory]
    [InlineData("duplicate-delivery", "consumer=insert-first", "crash")]
    [InlineData("duplicate-delivery", "consumer=external-effect&downstream-key=on", "crash")]
    [InlineData("failover-loss", "mode=majority-log&promoted=other", "lag")]
    [InlineData("quorum-inversion", "write-back=on", "progress")]
    [InlineData("read-your-writes", "strategy=position-token", "lag")]
    [InlineData("stale-leader", "read=read-index", "read-at")]
    [InlineData("stale-leader", "read=lease&write-at=0", "read-at")]
    public void A_correct_design_is_green_with_any_timing(string id, string design, string timing)
    {
        var parameter = ScenarioCatalog.Find(id)!.Parameters.Single(candidate => candidate.Name == timing);

        Assert.All(
            WidgetControl.Create(parameter, "").Values,
            value => Assert.Equal(DesignOutcome.Holds, GetOutcome(id, $"{design}&{timing}={value}")));
    }

    private static DesignOutcome GetOutcome(string id, string query)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        var story = ShippedContent.Bank.Stories.Single(candidate => candidate.Slug == id);
        var settings = Settings.Read(scenario, query).Settings;
        return Narrator.Create(story, settings, scenario.Run(settings, seed: 1)).Summarize().Outcome;
    }
}
