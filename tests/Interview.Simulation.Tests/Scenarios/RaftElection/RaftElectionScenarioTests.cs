using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.RaftElection;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.RaftElection;

public sealed class RaftElectionScenarioTests
{
    [Theory]
    [InlineData("n=5&w=150&d=10", "24.12 %")]
    [InlineData("n=5&w=300&d=10", "12.68 %")]
    [InlineData("n=5&w=150&d=15", "34.39 %")]
    [InlineData("n=3&w=150&d=10", "12.89 %")]
    [InlineData("n=5&w=10&d=10", "100 %")]
    [InlineData("n=5&w=1&d=100", "100 %")]
    [InlineData("n=7&w=150&d=0", "0 %")]
    [InlineData("n=7&w=200&d=20", "46.86 %")]
    [InlineData("n=4&w=300&d=30", "27.1 %")]
    [InlineData("n=3&w=50&d=7", "26.04 %")]
    public void Two_timeouts_are_close_with_the_known_chance(string query, string risk)
    {
        var fact = Run(query).Find("risk")!;

        Assert.True(fact.Value.IsMatchedBy(risk), fact.Value.Text);
        Assert.InRange(
            ((DecimalValue)fact.Value).Number, fact.Sampled!.Likely.Low - .01, fact.Sampled.Likely.High + .01);
    }

    [Theory]
    [InlineData("n=3&w=150", "200")]
    [InlineData("n=5&w=150", "180")]
    [InlineData("n=7&w=200", "178.57")]
    [InlineData("n=4&w=300", "225")]
    public void The_first_follower_stands_after_the_known_mean(string query, string mean) =>
        Assert.True(Run(query).Find("mean-earliest")!.Value.IsMatchedBy(mean));

    /// <summary>A separate program got 1.58%, 47.12%, and 57.79% from 400,000 samples.</summary>
    [Theory]
    [InlineData("n=7&w=200&d=20", "1.585 %")]
    [InlineData("n=6&w=100&d=30", "47.178 %")]
    [InlineData("n=4&w=100&d=25", "57.8125 %")]
    public void Votes_split_where_rivals_take_the_majority_away(string query, string split) =>
        Assert.True(Run(query).Find("split")!.Value.IsMatchedBy(split));

    /// <summary>A separate program counted all orders of the timeouts.</summary>
    [Theory]
    // S4 lacks an entry that S2 and S3 have, so it loses whenever it's the only candidate: 1 round in 4.
    [InlineData("logs=different&d=0", "25 %")]
    [InlineData("logs=different&d=10", "32.2469 %")]
    [InlineData("logs=different&d=10&leader-up=on", "24.0684 %")]
    // With five followers, the first candidate can lose two votes to rivals and still win.
    [InlineData("leader-up=on", "0.2675 %")]
    [InlineData("n=3&logs=different&d=0&leader-up=on", "0 %")]
    public void A_round_has_no_winner_as_often_as_these_logs_and_servers_say(string query, string split)
    {
        var fact = Run(query).Find("split")!;

        Assert.True(fact.Value.IsMatchedBy(split), fact.Value.Text);
        var exact = fact.Value is DecimalValue { Number: var number } ? number : 0;
        Assert.InRange(fact.Sampled!.Share, exact - .03, exact + .03);
    }

    [Fact]
    public void An_old_leader_that_is_back_also_waits()
    {
        // 1 - (1 - 10/150)^5, and 150 ms + 150 ms / 6.
        Assert.True(Run("leader-up=on").Find("risk")!.Value.IsMatchedBy("29.18 %"));
        Assert.True(Run("leader-up=on").Find("mean-earliest")!.Value.IsMatchedBy("175"));
    }

    [Fact]
    public void Every_candidate_asks_all_servers_that_are_up()
    {
        var trace = Run("").Trace;
        var asked = trace.Events.Where(other => other.Kind == TraceEventKind.Send).Select(trace.Line);

        Assert.Equal(
            [
                "S4 send: S2", "S4 send: S3", "S4 send: S5",
                "S5 send: S2", "S5 send: S3", "S5 send: S4",
                "S2 send: S3", "S2 send: S4", "S2 send: S5",
            ],
            asked);
        Assert.Equal(23, trace.Events.Length);
    }

    [Theory]
    [InlineData(1, "S1 S2 S3 S4 S5", "yes")]
    [InlineData(2, "S2 S3 S4", "yes")]
    [InlineData(3, "S2 S3 S4", "yes")]
    [InlineData(4, "S4", "no")]
    [InlineData(5, "S2 S3 S4 S5", "yes")]
    public void Votes_follow_the_ends_of_the_logs(int candidate, string voters, string canWin)
    {
        var run = Run($"logs=different&leader-up=on&candidate={candidate}");

        Assert.Equal(voters, run.Find("voters")!.Value.Text);
        Assert.Equal(canWin, run.Find("can-win")!.Value.Text);
        Assert.Equal("S1 S2 S3 S5", run.Find("possible-leaders")!.Value.Text);
    }

    [Fact]
    public void A_server_that_is_down_gets_and_gives_no_vote()
    {
        var run = Run("logs=different&candidate=1");

        Assert.Equal("0", run.Find("votes")!.Value.Text);
        Assert.Equal("S2 S3 S5", run.Find("possible-leaders")!.Value.Text);
    }

    [Fact]
    public void A_tiny_window_always_splits_the_vote()
    {
        var run = Run("w=1");

        Assert.True(run.Find("split")!.Value.IsMatchedBy("100 %"));
        Assert.Equal(4, run.Trace.Events.Count(other => other.Kind == TraceEventKind.Timer));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Safety_holds_and_the_trace_is_short_and_wrong_exactly_where_split_votes_are_many()
    {
        foreach (var query in
            from n in (int[])[3, 4, 5, 6, 7]
            from w in (int[])[1, 20, 150, 300]
            from d in (int[])[0, 1, 10, 100]
            from logs in (string[])["equal", "different"]
            from up in (string[])["on", "off"]
            select $"n={n}&w={w}&d={d}&logs={logs}&leader-up={up}")
        {
            var run = Run(query);
            var violations = run.Trace.Events.Count(other => other.Kind == TraceEventKind.Violation);

            Assert.True(run.Verdicts[0].Holds && run.Verdicts[1].Holds, query);
            Assert.True(violations == (run.Verdicts[2].Holds ? 0 : 1), query);
            Assert.True(run.Trace.Events.Length <= 72, query);
        }
    }

    [Fact]
    public void The_verdicts_give_their_numbers() =>
        Assert.Equal(
            [
                "A leader needs 3 of 5 votes, and two of them in one term would need 6.",
                "2 entries can be committed, and every possible leader has them: S2 S3 S4 S5.",
                "With d = 10 ms and w = 150 ms, 2.4% of the first rounds have no winner, not under 1%.",
                "Nothing broke in this run.",
                "Only S1 wins term 2, and it has every committed entry.",
            ],
            Run("").Verdicts.Select(verdict => verdict.Reason));

    private static ScenarioRun Run(string query)
    {
        var reading = Settings.Read(new RaftElectionScenario(), query);
        Assert.Empty(reading.Notices);
        return new RaftElectionScenario().Run(reading.Settings, 1);
    }
}
