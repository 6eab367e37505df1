namespace Interview.Simulation.Tests.Scenarios.CircuitBreaker;

public sealed class CircuitBreakerScenarioTests
{
    private const string Id = "circuit-breaker";

    [Fact]
    public void Six_calls_fail_instead_of_six_thousand()
    {
        const string With = "breaker=consecutive";

        Assert.Equal("6", Ran.Fact(Id, With, "failed-calls"));
        Assert.Equal("6000", Ran.Fact(Id, With, "without-breaker"));
        Ran.Says("0.05", Id, With, "opens-at");
        Ran.Says("60.05", Id, With, "closes-at");
        Assert.Equal("1", Ran.Fact(Id, With, "failed-probes"));

        // Except for the first probe, every request between opening and the last probe is rejected.
        Assert.Equal("5998", Ran.Fact(Id, With, "refused-calls"));
        Assert.Equal("6000", Ran.Fact(Id, "", "failed-calls"));
        Assert.Equal("never", Ran.Fact(Id, "", "opens-at"));
    }

    [Fact]
    public void The_probes_come_an_open_time_after_each_failure()
    {
        var lines = Ran.Lines(Id, "breaker=consecutive");

        Assert.Contains("breaker local: 0.05 30 {breaker = open}", lines);
        Assert.Contains("caller send: 30.05", lines);
        Assert.Contains("breaker local: 30.05 30 {breaker = open}", lines);
        Assert.Equal("breaker local: 60.05 {breaker = closed}", lines[^1]);
    }

    [Theory]
    // 5 failures, then probes at 0.05 + 1 s, + 2 s, ..., up to 59.05 s.
    [InlineData("breaker=consecutive&open=1", "64", "60.05")]
    // 2 failures by 1 s, a probe at 31 s, and closing takes three probes: at 61, 61.5 and 62 s.
    [InlineData("breaker=consecutive&rate=2&threshold=2&probes=3", "3", "62")]
    // No outage: nothing fails and nothing opens.
    [InlineData("breaker=consecutive&outage=0", "0", "never")]
    // The outage ends below the threshold. It lasts whole seconds, so 4 failures take 1 s at 4 per second.
    [InlineData("breaker=consecutive&outage=1&rate=4", "4", "never")]
    // The 10 s ratio needs its minimum of 5 calls, which takes 5 s at 1 per second.
    [InlineData("breaker=ratio&rate=1", "6", "65")]
    // At 1 a second the window never holds 20 calls, so the breaker stays closed and 60 calls fail.
    [InlineData("breaker=ratio&rate=1&threshold=20", "60", "never")]
    public void Other_settings_follow_the_same_rules(string query, string failed, string closes)
    {
        Assert.Equal(failed, Ran.Fact(Id, query, "failed-calls"));
        Ran.Says(closes, Id, query, "closes-at");
    }

    [Theory]
    [InlineData(50, "0")]
    [InlineData(40, "19.8 %")]
    [InlineData(10, "79.2 %")]
    [InlineData(0, "99.0 %")]
    public void A_client_that_throttles_itself_refuses_what_is_beyond_twice_the_accepted(int accepts, string refused) =>
        Ran.Says(refused, Id, $"accepts={accepts}", "throttle");

    [Fact]
    public void The_verdict_gives_its_reason_in_numbers()
    {
        Assert.Equal(
            "Without a breaker, 6,000 requests reached the dependency in the outage and failed; with one, it would be "
            + "at most 7.",
            Ran.Scenario(Id, "").Verdicts[0].Reason);
        Assert.Equal(
            "Of 6,000 requests in the outage, 6 failed at the dependency, 1 probe included: the limit is 7.",
            Ran.Scenario(Id, "breaker=consecutive").Verdicts[0].Reason);
        Assert.Equal(
            "The outage ends after 60 s, and the first call after it succeeds at 60.05 s.",
            Ran.Scenario(Id, "breaker=consecutive").Verdicts[1].Reason);
    }
}
