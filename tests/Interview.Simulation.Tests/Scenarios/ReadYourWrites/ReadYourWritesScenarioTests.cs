using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.ReadYourWrites;

public sealed class ReadYourWritesScenarioTests
{
    /// <summary>Reads are stale from when a replica starts serving them until it receives the write.</summary>
    [Theory]
    [InlineData("strategy=leader-window&lag=12&window=10", "2", "10", "11", "10")]
    [InlineData("strategy=leader-window&lag=8&window=10", "0", "none", "none", "10")]
    [InlineData("strategy=leader-window&lag=10&window=10", "0", "none", "none", "10")]
    [InlineData("strategy=leader-window&lag=60&window=10", "20", "10", "29", "10")]
    [InlineData("strategy=leader-window&lag=60&window=60", "0", "none", "none", "30")]
    [InlineData("strategy=sticky-replica&lag=12", "12", "0", "11", "0")]
    [InlineData("strategy=any-replica&lag=12", "12", "0", "11", "0")]
    [InlineData("strategy=any-replica&lag=0", "0", "none", "none", "0")]
    [InlineData("strategy=any-replica&lag=60", "30", "0", "29", "0")]
    [InlineData("strategy=position-token&lag=12", "0", "none", "none", "12")]
    [InlineData("strategy=leader-always&lag=12", "0", "none", "none", "30")]
    public void Reads_are_stale_while_a_replica_serves_them_before_it_has_the_write(
        string query, string stale, string first, string last, string byLeader)
    {
        var run = Run(query);

        Assert.Equal(
            [stale, first, last, byLeader],
            new[] { "stale-reads", "first-stale", "last-stale", "leader-reads" }
                .Select(name => run.Find(name)!.Value.Text));
        Assert.Equal(stale == "0", run.Verdicts.Single().Holds);
    }

    /// <summary>exp(-10 / 2) and exp(-10 / 5).</summary>
    [Theory]
    [InlineData("lag=2&window=10", "0.67 %")]
    [InlineData("lag=5&window=10", "13.5 %")]
    [InlineData("lag=0&window=10", "0")]
    public void A_window_is_no_bound_on_a_lag_that_varies(string query, string chance)
    {
        var fact = Run(query).Find("late-chance")!;

        Assert.True(fact.Value.IsMatchedBy(chance));
        var exact = ((DecimalValue)fact.Value).Number;
        Assert.InRange(fact.Sampled!.Share - exact, -.014, .014);
    }

    [Fact]
    public void The_verdict_says_which_reads_miss_the_write() => Assert.Equal(
        "2 of 30 reads miss the write: those at seconds 10 to 11, before the replicas have it at second 12.",
        Run("strategy=leader-window").Verdicts.Single().Reason);

    [Fact]
    public void The_reads_at_seconds_0_and_11_both_miss_the_write() => Assert.Equal(
        [
            "client violation",
            "client violation: 11",
        ],
        Run("").Lines().Where(line => line.Contains(" violation", StringComparison.Ordinal)));

    [Fact]
    public void The_trace_of_every_setting_is_short_and_marks_each_read_that_misses_the_write()
    {
        foreach (var query in EverySetting())
        {
            var run = Run(query);

            Assert.InRange(run.Trace.Events.Length, 10, 60);
            Assert.Equal(run.Verdicts.Single().Holds, !run.ShowsViolation());
            Assert.Equal(
                run.Trace.Events.Count(happened => happened is { Lane: 0, Kind: TraceEventKind.Receive }
                    && happened.Text.Contains(" old ", StringComparison.Ordinal)),
                run.Trace.Events.Count(happened => happened.Kind == TraceEventKind.Violation));
            var times = run.Trace.Events.Select(happened => happened.AtMicroseconds!.Value).ToArray();
            Assert.Equal(times.Order(), times);
        }
    }

    [Fact]
    public void Facts_do_not_depend_on_the_seed() => Assert.Equal(
        Run("", 1).Facts.Select(fact => fact.Value), Run("", 2).Facts.Select(fact => fact.Value));

    private static IEnumerable<string> EverySetting() =>
        from strategy in (string[])["any-replica", "leader-window", "sticky-replica", "position-token", "leader-always"]
        from lag in (int[])[0, 1, 9, 10, 12, 29, 30, 60]
        from window in (int[])[0, 10, 30, 60]
        select $"strategy={strategy}&lag={lag}&window={window}";

    private static ScenarioRun Run(string query, ulong seed = 1) =>
        Ran.Scenario("read-your-writes", query, seed);
}
