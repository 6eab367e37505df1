namespace Interview.Simulation.Tests.Scenarios.RateLimit;

public sealed class RateLimitScenarioTests
{
    private const string Id = "rate-limit";

    [Theory]
    [InlineData("algorithm=fixed-window", "200", "200", "200")]
    [InlineData("algorithm=sliding", "100", "100", "100")]
    [InlineData("algorithm=token-bucket", "101", "103", "200")]
    public void A_limit_of_100_a_minute_admits_more_around_a_boundary(
        string query, string boundary, string even, string minute)
    {
        Assert.Equal(boundary, Ran.Fact(Id, query, "boundary"));
        Assert.Equal(even, Ran.Fact(Id, query, "even"));
        Assert.Equal(minute, Ran.Fact(Id, query, "bound-minute"));
    }

    [Theory]
    [InlineData("algorithm=fixed-window&span=2", "200")]
    [InlineData("algorithm=fixed-window&span=60", "200")]
    [InlineData("algorithm=fixed-window&span=61", "300")]
    [InlineData("algorithm=sliding&span=60", "100")]
    [InlineData("algorithm=sliding&span=61", "200")]
    [InlineData("algorithm=token-bucket&burst=100&span=2", "103")]
    [InlineData("algorithm=token-bucket&limit=600&burst=20&span=1", "30")]
    [InlineData("algorithm=token-bucket&limit=600&burst=20&span=60", "620")]
    public void The_bound_of_a_stretch_follows_from_the_algorithm(string query, string bound) =>
        Assert.Equal(bound, Ran.Fact(Id, query, "bound"));

    [Theory]
    [InlineData("algorithm=sliding&nodes=5", "500", "500", false)]
    [InlineData("algorithm=sliding&nodes=5&counter=shared", "100", "100", true)]
    [InlineData("algorithm=fixed-window&nodes=5", "500", "1000", false)]
    public void Nodes_that_count_for_themselves_admit_the_limit_once_each(
        string query, string window, string boundary, bool holds)
    {
        Assert.Equal(window, Ran.Fact(Id, query, "one-window"));
        Assert.Equal(boundary, Ran.Fact(Id, query, "boundary"));
        Assert.Equal(holds, Ran.Holds(Id, query, "at-most-limit"));
    }

    [Theory]
    [InlineData(10, true)]
    [InlineData(11, false)]
    public void A_bucket_exceeds_the_limit_by_its_burst(int burst, bool holds) => Assert.Equal(
        holds, Ran.Holds(Id, $"algorithm=token-bucket&burst={burst}&tolerance=10", "at-most-limit"));

    [Theory]
    [InlineData(5, "clients local")]
    [InlineData(6, "clients local: 2")]
    public void Counters_that_are_not_shown_are_counted(int nodes, string text) =>
        Assert.Equal(2, Ran.Lines(Id, $"algorithm=sliding&nodes={nodes}").Count(value => value == text));

    [Fact]
    public void The_run_shows_the_burst_around_the_boundary() => Assert.Equal(
        [
            "clients send: 0:59 100 L1",
            "L1 receive from clients: 100 100 {passed = 100}",
            "clients send: 1:00 100 L1",
            "L1 receive from clients: 1 100 {passed = 1}",
            "clients local: 101",
            "clients violation: 200 100",
        ],
        Ran.Lines(Id, "algorithm=token-bucket"));

    [Fact]
    public void The_verdict_gives_its_reason_in_numbers() => Assert.Equal(
        "5 counters, each with the full limit, let up to 1,000 requests through in a minute: more than the limit of "
        + "100 plus 10%.",
        Ran.Scenario(Id, "nodes=5").Verdicts.Single().Reason);
}
