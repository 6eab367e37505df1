namespace Interview.Simulation.Tests.Scenarios.HealthChecks;

public sealed class HealthChecksScenarioTests
{
    private const string Id = "health-checks";

    [Theory]
    [InlineData("servers=5&rate=1000&interval=10&threshold=3", "6000", "5000")]
    [InlineData("servers=5&rate=1000&interval=5&threshold=2", "2000", "1500")]
    [InlineData("servers=10&rate=1000&interval=10&threshold=3", "3000", "2500")]
    [InlineData("policy=random", "6000", "5000")]
    [InlineData("policy=two-choices", "12000", "10000")]
    [InlineData("servers=2&policy=two-choices", "30000", "25000")]
    public void So_many_requests_fail_at_most_and_on_average(string query, string most, string average)
    {
        Assert.Equal(most, Ran.Fact(Id, query, "failed"));
        Assert.Equal(average, Ran.Fact(Id, query, "failed-on-average"));
        Assert.Equal(most, Ran.Fact(Id, query, "visible"));
    }

    [Fact]
    public void A_retry_elsewhere_hides_every_failure()
    {
        Assert.Equal("6000", Ran.Fact(Id, "retry=on", "failed"));
        Assert.Equal("0", Ran.Fact(Id, "retry=on", "visible"));
        Assert.True(Ran.Holds(Id, "retry=on", "within-objective"));
    }

    [Theory]
    [InlineData("passive=on", "3", "0.015")]
    [InlineData("passive=on&policy=two-choices", "3", "0.0075")]
    [InlineData("passive=on&servers=50&rate=10&interval=1&threshold=3", "0.6", "3")]
    public void Passive_checks_stop_after_so_many_failed_requests_unless_the_checks_are_faster(
        string query, string failed, string seconds)
    {
        Ran.Says(failed, Id, query, "failed");
        Ran.Says(seconds, Id, query, "detection");
    }

    [Theory]
    [InlineData("round-robin", "1/5")]
    [InlineData("random", "1/5")]
    [InlineData("two-choices", "2/5")]
    public void Two_choices_send_twice_the_share_to_a_server_that_fails_fast(string policy, string share) =>
        Assert.Equal(share, Ran.Fact(Id, $"policy={policy}", "share"));

    [Fact]
    public void Three_failed_checks_remove_the_server()
    {
        var lines = Ran.Lines(Id, "");

        Assert.Equal(3, lines.Count(text => text == "clients local: S1 2,000"));
        Assert.Equal("balancer local: S1 {S1 = removed}", lines[^2]);
        Assert.Equal("clients violation: 6,000", lines[^1]);
    }

    [Theory]
    [InlineData("",
        "The dead server is sent 6,000 requests in the 30 s until it is removed. Clients see 6,000 errors, 0.17% of "
        + "the 3,600,000 requests in the hour: more than the 0.1% allowed.")]
    [InlineData("passive=on",
        "The dead server is sent 3 requests in the 0.015 s until it is removed. Clients see 3 errors, less than 0.001% "
        + "of the 3,600,000 requests in the hour: within the 0.1% allowed.")]
    [InlineData("passive=on&threshold=1&retry=on",
        "The dead server is sent 1 request in the 0.005 s until it is removed. Clients see 0 errors, 0% of the "
        + "3,600,000 requests in the hour: within the 0.1% allowed.")]
    public void The_verdict_gives_its_reason_in_numbers(string query, string reason) =>
        Assert.Equal(reason, Ran.Scenario(Id, query).Verdicts.Single().Reason);
}
