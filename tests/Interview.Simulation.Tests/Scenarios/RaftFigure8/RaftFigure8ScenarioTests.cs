using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.RaftFigure8;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.RaftFigure8;

public sealed class RaftFigure8ScenarioTests
{
    private const int Few = 5_000;
    private const string OldRule = "rule=any-term";
    private const string NewRule = "rule=current-term";
    private const string Copied = "S1 1 2 4; S2 1 2; S3 1 2; S4 1; S5 1 3";
    private const string Reached = "S1 1 2 4; S2 1 2 4; S3 1 2 4; S4 1; S5 1 3";
    private const string NotCopied = "S1 1 2 4; S2 1 2; S3 1; S4 1; S5 1 3";

    [Theory]
    [InlineData(OldRule, Copied, "S2 S3 S4 S5", "yes", "yes", "yes")]
    [InlineData(NewRule, Copied, "S2 S3 S4 S5", "no", "yes", "yes")]
    [InlineData($"{OldRule}&reach=on", Reached, "S4 S5", "yes", "no", "no")]
    [InlineData($"{NewRule}&reach=on", Reached, "S4 S5", "yes", "no", "no")]
    [InlineData($"{OldRule}&crash=before-copy", NotCopied, "S2 S3 S4 S5", "no", "yes", "yes")]
    public void The_election_after_the_crash_goes_as_in_figure_8(
        string query, string logs, string voters, string committed, string canWin, string replaced)
    {
        var run = Run(query);

        Assert.Equal(logs, run.Find("logs")!.Value.Text);
        Assert.Equal(voters, run.Find("voters")!.Value.Text);
        Assert.Equal(new WholeValue(voters.Split(' ').Length), run.Find("votes")!.Value);
        Assert.Equal(committed, run.Find("old-committed")!.Value.Text);
        Assert.Equal(canWin, run.Find("can-win")!.Value.Text);
        Assert.Equal(replaced, run.Find("replaced")!.Value.Text);
    }

    [Fact]
    public void Only_the_rule_that_counts_old_entries_breaks_the_promise()
    {
        foreach (var query in Everything())
        {
            var run = Run(query);
            var breaks = query is "rule=any-term&reach=off&crash=after-copy";

            Assert.Equal(!breaks, run.Verdicts.Single().Holds);
            Assert.Equal(breaks, run.Trace.Events.Any(other => other.Kind == TraceEventKind.Violation));
            Assert.InRange(run.Trace.Events.Length, 20, 66);
        }
    }

    // S1, S2 and S3 are a majority with the entry of term 2, and S2, S3 and S4 may vote for S5.
    [Fact]
    public void The_shortest_way_to_replace_a_committed_entry_is_that_of_the_figure()
    {
        var model = new RaftFigure8Scenario().Model(Read(OldRule));
        var found = Search(model);

        var run = model.Start();
        foreach (var choice in found.Choices!.Value.Take(5))
        {
            Assert.Equal(Steps[run.Step], run.Options.Single(option => option.Choice == choice).Name);
            run.Choose(choice);
        }

        Assert.Equal(Outcome.Violated, found.Outcome);
        Assert.Equal(7, found.Choices.Value.Length);
        Assert.Equal(
            "S5 violation: 5 S1",
            model.Replay(found.Choices.Value).Trace.Lines()[^1]);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Counting_only_the_current_term_is_proved_within_the_bound_and_all_runs_are_counted()
    {
        foreach (var query in Everything())
        {
            var model = new RaftFigure8Scenario().Model(Read(query));
            var found = Search(model);
            var counted = model.Count("committed-stays", Few, TestContext.Current.CancellationToken);

            Assert.Equal(Run(query).Verdicts[0].Holds, found.Outcome == Outcome.Holds);
            Assert.InRange(found.States, 1, Few);
            Assert.Equal(found.Outcome == Outcome.Violated, counted.Totals!.Wrong > 0);
        }
    }

    // S1 crashes, S5 restarts and starts an election, and two votes plus its own are a majority of five.
    [Fact]
    public void From_the_moment_before_the_crash_the_break_is_found_five_steps_away()
    {
        var model = new RaftFigure8Scenario().Model(Read(OldRule));
        var copied = Search(model).Choices!.Value[..2];

        var found = model.SearchFrom(
            copied, "committed-stays", new ExploreOptions(), TestContext.Current.CancellationToken);

        Assert.Equal(Outcome.Violated, found.Outcome);
        Assert.Equal(2 + 5, found.Choices!.Value.Length);
    }

    [Fact]
    public void What_the_bound_leaves_out_says_so()
    {
        var run = new RaftFigure8Scenario().Model(Read("")).Start();

        Assert.Contains(run.Disabled, action => action.Reason == "S1 reaches only S2 and S3 in this model.");
        Assert.Contains(run.Disabled, action => action.Reason == "S1 leads term 4.");
        Assert.Equal(
            ["S1 copies its log to S2", "S1 copies its log to S3"], run.Options.Select(option => option.Name));
    }

    [Fact]
    public void The_verdict_gives_its_numbers() => Assert.Equal(
        "S1 counts 3 of 5 copies of the entry from term 2 and commits it; then S5 wins with 4 votes and its "
        + "entry from term 3 replaces it.",
        Run("").Verdicts.Single().Reason);

    private static readonly string[] Steps =
    [
        "S1 copies its log to S2", "S1 copies its log to S3", "S1 crashes", "S5 is back",
        "S5 starts an election for term 5",
    ];

    private static Finding Search(IModel model) =>
        model.Search("committed-stays", new ExploreOptions { MaxStates = Few }, TestContext.Current.CancellationToken);

    private static IEnumerable<string> Everything() =>
        from rule in (string[])[OldRule, NewRule]
        from reach in (string[])["off", "on"]
        from crash in (string[])["after-copy", "before-copy"]
        select $"{rule}&reach={reach}&crash={crash}";

    private static ScenarioRun Run(string query) => new RaftFigure8Scenario().Run(Read(query), 1);

    private static Settings Read(string query)
    {
        var reading = Settings.Read(new RaftFigure8Scenario(), query);
        Assert.Empty(reading.Notices);
        return reading.Settings;
    }
}
