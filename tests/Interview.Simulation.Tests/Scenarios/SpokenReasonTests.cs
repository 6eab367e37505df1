namespace Interview.Simulation.Tests.Scenarios;

/// <summary>Verdicts use readable numbers, and never round a value so that it equals its limit.</summary>
public sealed class SpokenReasonTests
{
    [Theory]
    [InlineData("fan-out", "slow=1&width=10", "9.6% of the requests are slow, more than 1%")]
    [InlineData("fan-out", "slow=0.1&width=10", "0.996% of the requests are slow, not more than 1%")]
    [InlineData("cluster-size", "n=5", "99.999%, more than the 99.94% of 4")]
    [InlineData("error-budget", "dependencies=10&available=99.99", "up 99.90004% of the time, which meets")]
    [InlineData("heartbeats", "detector=phi", "suspected 18.4 s later, within the 20 s allowed")]
    [InlineData("heartbeats", "missed=1", "a heartbeat is lost once in 20 seconds on average, more often than")]
    [InlineData("heartbeats", "missed=6", "lost once in 2.1 years on average, within the limit of once a day")]
    [InlineData("heartbeats", "missed=10", "lost once in more than 1,000 years on average")]
    [InlineData("stampede", "ttl=600&jitter=10&keys=1000", "1,000 keys expire over 120 s, 8.3 each second")]
    [InlineData("ring", "scheme=mod", "12,010 of 20,000 sample keys move")]
    [InlineData("lost-update", "clients=4", "of 2,520 orders")]
    public void A_reason_says_its_numbers_short(string scenario, string query, string said) =>
        Assert.Contains(
            Ran.Scenario(scenario, query).Verdicts,
            verdict => verdict.Reason.Contains(said, StringComparison.Ordinal));

    [Fact]
    public void Messages_and_keys_are_counted_in_thousands()
    {
        Assert.Contains("producers send: 10 2,000", Ran.Lines("backlog", ""));
        Assert.Contains("router violation: 12,010", Ran.Lines("ring", "scheme=mod"));
    }
}
