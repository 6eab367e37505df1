using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Partition;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.Partition;

public sealed class PartitionScenarioTests
{
    [Theory]
    [InlineData("n=5&a=3&b=2&policy=majority", "side A", "side A")]
    [InlineData("n=5&a=2&b=3&policy=local-reads", "side B", "every side")]
    [InlineData("n=4&a=2&b=2&policy=majority", "nobody", "nobody")]
    [InlineData("n=4&a=2&b=2&policy=local-reads", "nobody", "every side")]
    [InlineData("n=5&a=3&b=1&policy=old-leader", "two of three sides", "two of three sides")]
    public void Only_local_reads_let_a_side_read_that_cannot_write(string query, string writers, string readers)
    {
        var run = Run(query);

        Assert.Equal((writers, readers), (run.Fact("writers"), run.Fact("readers")));
    }

    [Theory]
    [InlineData("n=5&a=3&b=2", "60 %", "side A")]
    [InlineData("n=5&a=2&b=3", "60 %", "side B")]
    [InlineData("n=5&a=4&b=1", "80 %", "side A")]
    [InlineData("n=5&a=1&b=1", "60 %", "side C")]
    [InlineData("n=5&a=2&b=2", "0 %", "nobody")]
    [InlineData("n=4&a=2&b=2", "0 %", "nobody")]
    [InlineData("n=4&a=2&b=2&witness=on", "50 %", "side A")]
    [InlineData("n=6&a=3&b=3", "0 %", "nobody")]
    [InlineData("n=3&a=2&b=1", "66.7 %", "side A")]
    [InlineData("n=7&a=3&b=2", "0 %", "nobody")]
    [InlineData("n=7&a=3&b=4", "57.1 %", "side B")]
    [InlineData("n=7&a=1&b=5", "71.4 %", "side B")]
    [InlineData("n=6&a=2&b=4", "66.7 %", "side B")]
    [InlineData("n=6&a=2&b=2", "0 %", "nobody")]
    [InlineData("n=5&a=5&b=0", "100 %", "every side")]
    public void Only_a_side_with_a_majority_serves_its_clients(string query, string served, string writers)
    {
        var run = Run($"{query}&policy=majority");

        Assert.True(run.Find("served")!.Value.IsMatchedBy(served));
        Assert.Equal(writers, run.Find("writers")!.Value.Text);
        Assert.Equal("0", run.Find("conflicts")!.Value.Text);
        Assert.Equal("0", run.Find("stale-reads")!.Value.Text);
        Assert.True(run.Verdicts[0].Holds);
    }

    [Theory]
    [InlineData("n=5&a=3&b=2", 1, 3)]
    [InlineData("n=5&a=2&b=2", 1, 4)]
    [InlineData("n=5&a=5&b=0", 0, 0)]
    [InlineData("n=5&a=3&b=2&keys=5", 0, 0)]
    [InlineData("n=5&a=3&b=2&keys=2", 2, 3)]
    public void Every_side_that_accepts_conflicts_on_shared_keys(string query, int conflicts, int staleReads)
    {
        var run = Run($"{query}&policy=accept");

        Assert.True(run.Find("served")!.Value.IsMatchedBy("100 %"));
        Assert.Equal(new WholeValue(conflicts), run.Find("conflicts")!.Value);
        Assert.Equal(new WholeValue(staleReads), run.Find("stale-reads")!.Value);
        Assert.Equal(conflicts == 0, run.Verdicts[0].Holds);
    }

    [Fact]
    public void A_write_is_acknowledged_only_when_the_votes_of_its_side_have_come_back()
    {
        var events = Run("n=3&a=2&b=1&policy=majority").Trace.Events;
        var vote = events.Single(other => other is { Lane: 0, Kind: TraceEventKind.Receive, Cause: { } sending }
            && events[sending].Lane == 1);
        var acknowledged = events.Single(other => other is { Lane: 0, Name: "answers the write" });

        Assert.True(vote.Stamp[1] > 0 && acknowledged.Stamp[1] == vote.Stamp[1]);
    }

    [Theory]
    [InlineData("keys=5", "1 1 1 S1, 4 4 4 S4")]
    [InlineData("keys=2", "1 1 1 S1, 5 1 5 S5")]
    [InlineData("keys=7&n=7&a=3&b=2", "1 1 1 S1, 4 4 4 S4, 6 6 6 S6")]
    public void A_client_of_every_side_writes(string query, string writes)
    {
        var invoked = Run(query).Trace.Events.Where(other => other.Kind == TraceEventKind.Invoke);

        Assert.Equal(writes, string.Join(", ", invoked.Select(other => string.Join(' ', Outline.Stated(other.Text)))));
    }

    [Fact]
    public void Clients_without_a_majority_wait_for_the_whole_split() =>
        Assert.True(Run("n=5&a=3&b=2&policy=majority&duration=30").Find("unserved")!.Value.IsMatchedBy("60"));

    [Fact]
    public void The_verdicts_give_their_numbers()
    {
        Assert.Equal(
            ["1 key is acknowledged on more than one side, and 3 fresh reads are older than an acknowledged write.",
                "Every side answers."],
            Run("").Verdicts.Select(verdict => verdict.Reason));
        Assert.Equal(
            ["At most one side can have 3 of 4 votes.",
                "The sides have 2 + 2 of 4 votes, and 3 are needed: no side keeps serving."],
            Run("n=4&a=2&b=2&policy=majority").Verdicts.Select(verdict => verdict.Reason));
    }

    [Fact]
    public void A_trace_shows_a_violation_exactly_where_a_promise_breaks()
    {
        foreach (var query in
            from n in (int[])[3, 4, 5, 6, 7]
            from a in Enumerable.Range(1, n)
            from b in Enumerable.Range(0, n - a + 1)
            from policy in (string[])["accept", "majority"]
            from keys in (int[])[1, 2, n]
            from witness in (string[])["off", "on"]
            select $"n={n}&a={a}&b={b}&policy={policy}&keys={keys}&witness={witness}")
        {
            var run = Run(query);

            Assert.True(
                run.Verdicts.All(verdict => verdict.Holds)
                != run.Trace.Events.Any(other => other.Kind == TraceEventKind.Violation),
                query);
            Assert.InRange(run.Trace.Events.Length, 1, 64);
        }
    }

    private static ScenarioRun Run(string query)
    {
        var reading = Settings.Read(new PartitionScenario(), query);
        Assert.Empty(reading.Notices);
        return new PartitionScenario().Run(reading.Settings, 1);
    }
}
