namespace Interview.Simulation.Tests.Scenarios.RetryStorm;

public sealed class RetryStormScenarioTests
{
    private const string Id = "retry-storm";

    [Theory]
    [InlineData("load=80&attempts=1", "80", "4000")]
    [InlineData("load=80&attempts=2", "0", "800")]
    [InlineData("load=40&attempts=2", "40", "2000")]
    [InlineData("load=40&attempts=3", "0", "400")]
    [InlineData("load=80&attempts=3&budget=10-percent", "80", "4000")]
    [InlineData("load=95&attempts=3&budget=10-percent", "0", "950")]
    // Exactly at the capacity nothing is overloaded; a load that fits into the dip never fails.
    [InlineData("load=50&attempts=2", "50", "2500")]
    [InlineData("load=20&attempts=5", "20", "1200")]
    // Shedding answers 20 requests in each of the ten steps of the dip.
    [InlineData("load=80&attempts=5&shedding=on", "80", "4200")]
    [InlineData("load=33&attempts=3", "33", "1650")]
    [InlineData("load=34&attempts=3", "0", "340")]
    [InlineData("load=25&attempts=4", "25", "1250")]
    [InlineData("load=26&attempts=4", "0", "260")]
    [InlineData("load=99&attempts=1", "99", "4950")]
    [InlineData("load=90&attempts=5&budget=10-percent", "90", "4500")]
    [InlineData("load=91&attempts=2&budget=10-percent", "0", "910")]
    [InlineData("load=10&attempts=5&layers=5", "10", "600")]
    // Two layers of two attempts make 4 calls of one: 21 x 4 = 84 fits, 26 x 4 = 104 does not.
    [InlineData("load=21&attempts=2&layers=2", "21", "1050")]
    [InlineData("load=26&attempts=2&layers=2", "0", "260")]
    // A budget in each of two layers multiplies too: 80 x 1.21 = 96.8, 83 x 1.21 = 100.43.
    [InlineData("load=82&attempts=2&layers=2&budget=10-percent", "82", "4100")]
    [InlineData("load=83&attempts=2&layers=2&budget=10-percent", "0", "830")]
    public void Goodput_comes_back_exactly_when_the_load_with_retries_fits(string query, string atEnd, string total)
    {
        Assert.Equal(atEnd, Ran.Fact(Id, query, "goodput-at-end"));
        Assert.Equal(total, Ran.Fact(Id, query, "total-successes"));
        Assert.Equal(atEnd == "0" ? "no" : "yes", Ran.Fact(Id, query, "recovers"));
    }

    [Theory]
    [InlineData(3, 5, "243")]
    [InlineData(4, 3, "64")]
    [InlineData(5, 5, "3125")]
    public void Layers_multiply_the_calls_of_one_request(int attempts, int layers, string calls) =>
        Assert.Equal(calls, Ran.Fact(Id, $"attempts={attempts}&layers={layers}", "amplification"));

    [Theory]
    [InlineData(50, 3, "1.75")]
    [InlineData(90, 3, "2.71")]
    [InlineData(100, 3, "3.00")]
    [InlineData(20, 5, "1.25")]
    [InlineData(75, 4, "2.73")]
    public void Mean_attempts_follow_from_the_share_of_failures(int failure, int attempts, string mean) =>
        Assert.Equal(mean, Ran.Fact(Id, $"failure={failure}&attempts={attempts}", "mean-attempts"));

    [Fact]
    public void The_storm_goes_on_after_the_dip() => Assert.Equal(
        [
            "server local: 100 {capacity = 100}",
            "clients send: 20 160 80 {offered = 160}",
            "server receive from clients: 20 160 100 {overloaded = yes}",
            "server send: 20 0",
            "clients receive from server: 20 0 80 {goodput = 0}",
        ],
        Ran.Lines(Id, "").Skip(1).SkipWhile(line => line != "server local: 100 {capacity = 100}").Take(5));

    // In the dip, the server answers 20 of 80 requests, so 60 are retried.
    [Theory]
    [InlineData("shedding=on", "clients send: 11 140 60 {offered = 140}")]
    [InlineData("shedding=on&attempts=3", "clients send: 11 200 120 {offered = 200}")]
    [InlineData("shedding=on&budget=10-percent", "clients send: 11 86 6 {offered = 86}")]
    [InlineData("", "clients send: 11 160 80 {offered = 160}")]
    public void Only_failed_requests_are_retried(string query, string text) =>
        Assert.Contains(text, Ran.Lines(Id, query));

    [Theory]
    [InlineData("",
        "After the dip the 80 requests and their retries add up to 160 calls, more than the capacity of 100: all of "
        + "them fail and are retried, so the goodput stays 0 although the cause is gone.")]
    [InlineData("load=10&attempts=3&layers=3",
        "Even in the dip, the server answers all 10 requests, so none of them is retried.")]
    [InlineData("load=20&attempts=5&layers=2",
        "Even in the dip, the server answers all 20 requests, so none of them is retried.")]
    [InlineData("shedding=on",
        "The server sheds the excess load, so all 80 requests get an answer as soon as the dip is over, and "
        + "the retries end.")]
    public void The_verdict_gives_the_reason_that_applies(string query, string reason) =>
        Assert.Equal(reason, Ran.Scenario(Id, query).Verdicts.Single().Reason);
}
