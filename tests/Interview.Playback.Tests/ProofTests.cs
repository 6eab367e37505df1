using Interview.Playback.Narrators;
using Interview.Playback.Runs;
using Interview.Playback.Search;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;
using static Interview.Playback.Tests.WidgetFrameTests;

namespace Interview.Playback.Tests;

/// <summary>A search includes the faults that its page talks about.</summary>
public sealed class ProofTests
{
    [Theory]
    [InlineData("quorum", "w=2&r=2&sloppy=on")]
    [InlineData("quorum", "w=3&r=3&sloppy=on")]
    [InlineData("quorum", "n=5&w=3&r=3&sloppy=on")]
    [InlineData("lease-and-fence", "ttl=30")]
    [InlineData("lease-and-fence", "ttl=30&pause=0&renewal=on")]
    [InlineData("lease-and-fence", "fencing=on")]
    public void The_search_breaks_a_design_whose_run_was_lucky(string id, string query)
    {
        Assert.Equal(DesignOutcome.Lucky, CreateFrame(CreateWidget(id), query).Outcome);
        Assert.Equal("Broken", Search(id, query).Resolved.Search!.Answer.Verdict);
    }

    [Theory]
    [InlineData("redlock", "restart=with-fsync", "restart=with-fsync")]
    [InlineData("redlock", "restart=delayed", "restart=delayed")]
    [InlineData("raft-figure8", "rule=any-term&reach=on", "rule=any-term")]
    [InlineData("dual-write", "order=outbox", "order=outbox")]
    [InlineData("monotonic-reads", "routing=sticky", "routing=sticky-failover")]
    [InlineData("monotonic-reads", "routing=sticky&lag-b=0", "routing=sticky-failover")]
    public void A_lucky_design_is_not_proved_but_comes_with_a_run_that_breaks_it(string id, string query, string design)
    {
        var search = Search(id, query).Resolved.Search!;

        Assert.False(search.IsProof);
        Assert.StartsWith("Lucky. This design fails if you ", search.Brief, StringComparison.Ordinal);
        Assert.Contains(design, search.BreakingUrl, StringComparison.Ordinal);
        var widget = CreateWidget(id);
        var offered = ScenarioView.Parse(widget.Scenario, widget.Story, search.BreakingUrl!.Split('?')[1], RunCache);
        Assert.False(offered.Narrator.Verdict.Holds);
    }

    [Fact]
    public void A_rare_split_vote_is_not_proved_away()
    {
        var search = Search("raft-election", "w=300&d=5").Resolved.Search!;

        Assert.False(search.IsProof);
        Assert.StartsWith("Not proved. A split vote is rare, but possible", search.Brief, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(SteerableScenarios), MemberType = typeof(WidgetFrameTests))]
    public void Every_lucky_preset_is_broken_by_the_search_or_by_a_change(string id)
    {
        var widget = CreateWidget(id);
        var lucky = widget.Presets.Where(preset => CreateFrame(widget, preset.Query).Outcome == DesignOutcome.Lucky);

        Assert.All(lucky.Select(preset => Search(id, preset.Query).Resolved.Search!), search =>
            Assert.True(search.Answer.Choices is not null || search.BreakingUrl is not null, search.Brief));
    }

    [Theory]
    [InlineData("lease-and-fence", "announce=on")]
    [InlineData("dual-write", "dedup=on")]
    [InlineData("circuit-breaker", "breaker=ratio", 5)] // The first four build up to a breaker that works.
    public void The_design_in_the_advice_is_one_of_the_first_presets_and_is_safe(
        string id, string setting, int count = 3)
    {
        var widget = CreateWidget(id);

        var preset = widget.Presets.Take(count).First(other => other.Query.Contains(setting, StringComparison.Ordinal));

        Assert.Equal(DesignOutcome.Holds, CreateFrame(widget, preset.Query).Outcome);
    }

    [Fact]
    public void A_sloppy_quorum_fails_after_two_crashes_a_stand_in_and_two_restarts()
    {
        var events = RunEvent.CreateAll(Search("quorum", "w=2&r=2&sloppy=on").Steered!.Raw);

        Assert.Equal(2, events.Count(runEvent => runEvent.Kind == TraceEventKind.Crash));
        Assert.Single(events, runEvent => runEvent is { Lane: "H1", Kind: TraceEventKind.Receive });
        Assert.Equal(2, events.Count(runEvent => runEvent.Kind == TraceEventKind.Restart));
    }

    [Theory]
    [InlineData("quorum", "w=2&r=2", "crashed replicas keep their disks")]
    [InlineData("lease-and-fence", "fencing=on&announce=on", "storage and the lock service never fail")]
    [InlineData("partition", "policy=majority&n=4&a=2&b=2", "no node crashes")]
    public void A_proof_names_what_it_excludes(string id, string query, string assumption)
    {
        var search = Search(id, query).Resolved.Search!;

        Assert.True(search.IsProof);
        Assert.Contains(assumption, search.Brief, StringComparison.Ordinal);
        Assert.Contains(assumption, search.Answer.Text, StringComparison.Ordinal);
    }

    private static ScenarioView Search(string id, string query)
    {
        var widget = CreateWidget(id);
        var view = ScenarioView.Parse(widget.Scenario, widget.Story, $"{query}&find=shortest", RunCache);
        var model = ((IPlayableScenario)widget.Scenario).Model(view.State.Settings);
        return view.WithSearch(RunSearch.Execute(view, model, TestContext.Current.CancellationToken));
    }
}
