using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.FailoverLoss;

public sealed class FailoverLossScenarioTests
{
    [Theory]
    [InlineData("", "800")]
    [InlineData("promoted=other", "800")]
    [InlineData("rate=500&lag=2", "1000")]
    [InlineData("mode=semi-sync&promoted=acknowledging", "0")]
    [InlineData("mode=semi-sync&promoted=other", "800")]
    [InlineData("mode=any-1&promoted=acknowledging", "0")]
    [InlineData("mode=any-1&promoted=other", "800")]
    [InlineData("mode=majority-log", "0")]
    [InlineData("mode=majority-log&promoted=other", "0")]
    [InlineData("lag=0", "0")]
    [InlineData("rate=10&lag=0.25", "2.5")]
    [InlineData("rate=5000&lag=10", "50000")]
    public void Writes_are_lost_when_the_new_leader_is_one_that_nobody_waited_for(string query, string lost)
    {
        var run = Ran.Scenario("failover-loss", query);

        Assert.True(run.Find("lost")!.Value.IsMatchedBy(lost));
        Assert.Equal(lost == "0", Assert.Single(run.Verdicts).Holds);
        Ran.Check(run);
    }

    [Theory]
    [InlineData("async", "1")]
    [InlineData("semi-sync", "2")]
    [InlineData("any-1", "2")]
    [InlineData("majority-log", "2")]
    public void The_mode_says_how_many_nodes_have_an_acknowledged_write(string mode, string copies) =>
        Assert.Equal(copies, Ran.Value("failover-loss", $"mode={mode}", "copies").Text);

    [Theory]
    [InlineData("", "800 acknowledged writes are lost: the new leader is 0.8 s behind at 1,000 writes a second.")]
    [InlineData("lag=0.001",
        "1 acknowledged write is lost: the new leader is 0.001 s behind at 1,000 writes a second.")]
    [InlineData("rate=10&lag=0.25",
        "2.5 acknowledged writes are lost on average: the new leader is 0.25 s behind at 10 writes a second.")]
    public void The_reason_gives_rate_and_lag(string query, string reason) =>
        Assert.Equal(reason, Ran.Scenario("failover-loss", query).Verdicts.Single().Reason);

    [Theory]
    [InlineData("", "R1", 2_800_000)]
    [InlineData("", "R2", 2_800_000)]
    [InlineData("lag=0.3", "R2", 2_300_000)]
    [InlineData("lag=0", "R2", 2_000_000)]
    [InlineData("mode=semi-sync", "R1", 2_000_000)]
    [InlineData("mode=semi-sync", "R2", 2_800_000)]
    public void A_replica_that_the_leader_does_not_wait_for_stores_a_write_after_the_lag(
        string query, string replica, long atMicroseconds)
    {
        var trace = Ran.Scenario("failover-loss", query).Trace;
        var stored = trace.Events.First(happened => happened.Kind == TraceEventKind.Receive
            && trace.Lanes[happened.Lane].Id == replica && Outline.Stated(happened.Text).Contains("2000"));

        Assert.Equal(atMicroseconds, stored.AtMicroseconds);
    }
}
