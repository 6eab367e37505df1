using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.RaftLeaderCrash;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.RaftLeaderCrash;

public sealed class RaftLeaderCrashScenarioTests
{
    private const int Few = 20_000;

    [Theory]
    [InlineData(1, "S2 S3 S4 S5", "nobody", "gone")]
    [InlineData(2, "S2 S3 S4 S5", "S2", "depends on the leader")]
    [InlineData(3, "S2 S3", "S2 S3", "kept")]
    [InlineData(4, "S2 S3 S4", "S2 S3 S4", "kept")]
    [InlineData(5, "S2 S3 S4 S5", "S2 S3 S4 S5", "kept")]
    public void The_copies_decide_who_can_lead_and_whether_the_command_is_kept(
        int copies, string leaders, string keepers, string fate)
    {
        foreach (var rest in (string[])["", "&acknowledged=on", "&serial=on"])
        {
            var run = Run($"copies={copies}{rest}");

            Assert.Equal(leaders, run.Find("possible-leaders")!.Value.Text);
            Assert.Equal(new WholeValue(leaders.Split(' ').Length), run.Find("leader-count")!.Value);
            Assert.Equal(keepers, run.Find("kept-by")!.Value.Text);
            Assert.Equal(fate, run.Find("fate")!.Value.Text);
        }
    }

    [Theory]
    [InlineData("copies=1", 1)]
    [InlineData("copies=2", 2)]
    [InlineData("copies=3", 2)]
    [InlineData("copies=5", 2)]
    [InlineData("copies=2&serial=on", 1)]
    [InlineData("copies=4&serial=on", 1)]
    [InlineData("copies=3&acknowledged=on", 1)]
    [InlineData("copies=2&acknowledged=on", 2)]
    public void Without_serial_numbers_a_command_that_was_kept_runs_twice(string query, int runs) =>
        Assert.Equal(new WholeValue(runs), Run(query).Find("runs")!.Value);

    [Theory]
    [InlineData("copies=2&acknowledged=on", "no")]
    [InlineData("copies=3&acknowledged=on", "yes")]
    [InlineData("copies=3", "no")]
    public void A_leader_answers_only_with_a_majority(string query, string acknowledged) =>
        Assert.Equal(acknowledged, Run(query).Find("acknowledged")!.Value.Text);

    [Fact]
    public void Acknowledged_commands_survive_and_a_trace_is_wrong_exactly_where_one_runs_twice()
    {
        foreach (var query in Everything())
        {
            var run = Run(query);
            var isWrong = run.Trace.Events.Any(other => other.Kind == TraceEventKind.Violation);

            Assert.True(run.Verdicts[0].Holds);
            Assert.NotEqual(isWrong, run.Verdicts[1].Holds);
            Assert.InRange(run.Trace.Events.Length, 20, 75);
        }
    }

    // The steps: the command, replication to S2, the crash, S2's candidacy, two votes, the retry, and replication to
    // two servers.
    [Fact]
    public void The_shortest_way_to_run_a_command_twice_takes_9_steps()
    {
        var model = new RaftLeaderCrashScenario().Model(Read(""));
        var found = model.Search("runs-once", new ExploreOptions(), TestContext.Current.CancellationToken);
        var names = Names(model, found.Choices!.Value);

        Assert.Equal(9, names.Length);
        Assert.Equal(
            ["C1 sends \"add 1\" to S1", "S1 copies its log to S2", "S1 crashes", "S2 starts an election for term 3"],
            names[..4]);
        Assert.Equal("C1 sends \"add 1\" to S2", names[6]);
        var trace = model.Replay(found.Choices.Value).Trace;
        Assert.Equal("S2 violation: \"add 1\"", trace.Lines()[^1]);
        Assert.EndsWith("has run twice.", trace.Events[^1].Text, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Every_setting_is_searched_and_counted_to_the_end()
    {
        foreach (var query in Everything())
        {
            var model = new RaftLeaderCrashScenario().Model(Read(query));
            foreach (var verdict in Run(query).Verdicts)
            {
                var name = verdict.Invariant.Name;
                var found = model.Search(
                    name, new ExploreOptions { MaxStates = Few }, TestContext.Current.CancellationToken);

                Assert.Equal(verdict.Holds ? Outcome.Holds : Outcome.Violated, found.Outcome);
                Assert.NotNull(model.Count(name, Few, TestContext.Current.CancellationToken).Totals);
            }
        }
    }

    [Fact]
    public void The_verdicts_give_their_numbers() => Assert.Equal(
        [
            "The command was not acknowledged; 1 of 4 possible leaders has it.",
            "The client retries, and if the next leader already has the command (S2) it runs twice.",
        ],
        Run("").Verdicts.Select(verdict => verdict.Reason));

    [Theory]
    [InlineData("", "C1 send: \"add 1\" S1", false)]
    [InlineData("serial=on", "C1 send: \"add 1\" 1 S1", true)]
    public void Serial_numbers_are_mentioned_only_if_there_are_any(string query, string text, bool hasSerial)
    {
        var run = Run(query);

        Assert.Contains(text, run.Lines());
        Assert.Equal(hasSerial, run.Trace.Events.Any(other => other.Text.Contains("serial", StringComparison.Ordinal)));
    }

    private static string[] Names(IModel model, IEnumerable<ushort> choices)
    {
        var run = model.Start();
        var names = new List<string>();
        foreach (var choice in choices)
        {
            names.Add(run.Options.Single(option => option.Choice == choice).Name);
            run.Choose(choice);
        }

        return [.. names];
    }

    private static IEnumerable<string> Everything() =>
        from copies in Enumerable.Range(1, 5)
        from acknowledged in (string[])["off", "on"]
        from serial in (string[])["off", "on"]
        select $"copies={copies}&acknowledged={acknowledged}&serial={serial}";

    private static ScenarioRun Run(string query) => new RaftLeaderCrashScenario().Run(Read(query), 1);

    private static Settings Read(string query)
    {
        var reading = Settings.Read(new RaftLeaderCrashScenario(), query);
        Assert.Empty(reading.Notices);
        return reading.Settings;
    }
}
