using Interview.Architecture.Tests;
using Interview.Playback.Narrators;
using Interview.Playback.Runs;
using static Interview.Playback.Tests.WidgetFrameTests;

namespace Interview.Playback.Tests;

/// <summary>What a scenario's page opens on, and where its links lead.</summary>
public sealed class OpeningTests
{
    /// <summary>The scenarios whose subject is a failure. Every other one is about a mechanism.</summary>
    private static readonly string[] AboutFailures =
    [
        "arrival-order", "cache-race", "dual-write", "failover-loss", "fan-out", "hot-key", "last-item",
        "lease-and-fence", "lock-order", "lost-update", "lww-skew", "partition", "pbs", "reconnect-storm",
        "retry-storm", "stale-leader", "stampede", "write-skew",
    ];

    public static TheoryData<string> Mechanisms =>
        [.. ShippedContent.Bank.Stories.Select(story => story.Slug).Except(AboutFailures, StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(Mechanisms))]
    public void A_mechanism_opens_working_and_one_tap_breaks_it(string id)
    {
        var widget = CreateWidget(id);
        var opening = CreateFrame(widget, widget.Presets[0].Query);
        var controlChanges = widget.Controls.Where(control => control.Hue is not null)
            .SelectMany(control => control.Values.Select(value => $"{control.Name}={value}"));
        var oneTapAway = opening.Taps.Concat(controlChanges).Select(change => $"{change}&{opening.Query}");

        var outcomes = widget.Presets.Take(4).Select(preset => preset.Query).Concat(oneTapAway)
            .Select(query => CreateFrame(widget, query).Outcome);

        Assert.False(opening.Outcome is DesignOutcome.Breaks or DesignOutcome.Lucky, $"It opens {opening.Outcome}.");
        Assert.Contains(outcomes, outcome =>
            outcome != opening.Outcome && outcome is DesignOutcome.Breaks or DesignOutcome.Unavailable);
    }

    [Theory]
    [InlineData("quorum", "n=3")]
    [InlineData("counter-merge", "start=10")]
    [InlineData("event-time", "tunnel=60")]
    [InlineData("lsm-tree", "levels=5")]
    [InlineData("rate-limit", "nodes=1")]
    public void A_link_to_a_failure_shows_it_although_the_page_opens_on_the_fix(string id, string query) =>
        Assert.Equal(DesignOutcome.Breaks, CreateFrame(CreateWidget(id), Open(id, query).State.Settings.Query).Outcome);

    [Fact]
    public void A_challenge_gives_no_hint_until_it_is_set_up()
    {
        var widget = CreateWidget("gossip");

        Assert.Equal("", Assert.Single(CreateFrame(widget, "nodes=16").ChallengeHints));
        Assert.NotEmpty(Assert.Single(CreateFrame(widget, widget.Challenges[0].Setup).ChallengeHints)!);
    }

    [Theory]
    [InlineData("outbox-relay", "A lower ID can commit after the relay has moved past it.")]
    [InlineData("failover-loss", "Promoting R2 loses confirmed writes.")]
    [InlineData("lease-and-fence", "The lease still expires before A writes.")]
    public void A_challenge_starts_on_the_failure_that_its_goal_describes(string id, string hint)
    {
        var widget = CreateWidget(id);

        Assert.Equal(hint, CreateFrame(widget, widget.Challenges[0].Setup).ChallengeHints[0]);
    }

    [Theory]
    [InlineData("quorum", "n=7", "/sandbox?system=quorum&servers=7")]
    [InlineData("quorum", "n=2", "/sandbox?system=quorum")]
    [InlineData("two-phase-commit", "n=3", "/sandbox?system=commit&servers=4")]
    [InlineData("raft-election", "n=3", "/sandbox?system=raft&servers=3")]
    public void The_link_to_the_sandbox_keeps_the_servers_if_they_fit(string id, string query, string url)
    {
        var frame = CreateFrame(CreateWidget(id), query);

        Assert.Equal(url, frame.SandboxUrl);
    }

    [Fact]
    public void The_link_to_the_sandbox_keeps_the_run_of_a_raft_cluster()
    {
        var frame = CreateFrame(
            CreateWidget("raft-election"), "view=cluster&servers=3&rule=early&cluster-seed=9&acts=4000c0");

        Assert.StartsWith(
            "/sandbox?system=raft&servers=3&rule=early&seed=9&acts=4000c0&at=",
            frame.SandboxUrl,
            StringComparison.Ordinal);
    }

    private static ScenarioView Open(string id, string query)
    {
        var widget = CreateWidget(id);
        return ScenarioView.Parse(widget.Scenario, widget.Story, $"?{query}", RunCache);
    }
}
