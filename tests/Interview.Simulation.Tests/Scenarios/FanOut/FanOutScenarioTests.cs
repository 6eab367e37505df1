namespace Interview.Simulation.Tests.Scenarios.FanOut;

public sealed class FanOutScenarioTests
{
    private const string Id = "fan-out";

    [Theory]
    [InlineData(5, "4.9%")]
    [InlineData(10, "9.6%")]
    [InlineData(20, "18.2%")]
    [InlineData(50, "39.5%")]
    [InlineData(100, "63.4%")]
    public void One_slow_call_in_a_hundred_makes_so_many_requests_slow(int width, string slow) =>
        Ran.Says(slow, Id, $"width={width}", "slow-requests");

    [Theory]
    [InlineData("slow=2.5&width=37", "60.81%")]
    [InlineData("slow=2&width=50&spare=3", "1.776%")]
    // A hedge turns 5% slow calls into 0.25%.
    [InlineData("slow=5&width=100&hedging=after-p95", "22.14%")]
    public void Other_widths_and_chances_follow_the_binomial_distribution(string query, string slow) =>
        Ran.Says(slow, Id, query, "slow-requests");

    [Fact]
    public void A_hedged_pair_is_slow_once_in_ten_thousand()
    {
        Ran.Says("0.01%", Id, "hedging=after-p95", "slow-call");
        Ran.Says("0.995%", Id, "hedging=after-p95", "slow-requests");
        Assert.True(Ran.Holds(Id, "hedging=after-p95", "p99-fast"));
        Assert.Equal("5", Ran.Fact(Id, "hedging=after-p95", "extra-calls"));
    }

    [Theory]
    [InlineData("5", "yes", "0.25%")]
    [InlineData("5.1", "no", "5.1%")]
    [InlineData("10", "no", "10%")]
    public void With_more_than_5_percent_slow_calls_the_hedge_comes_too_late(string slow, string helps, string call)
    {
        Assert.Equal(helps, Ran.Fact(Id, $"slow={slow}&hedging=after-p95", "hedge-helps"));
        Ran.Says(call, Id, $"slow={slow}&hedging=after-p95", "slow-call");
    }

    [Fact]
    public void A_request_that_may_miss_five_of_a_hundred_answers_is_seldom_slow()
    {
        // 1 - the sum of the binomial distribution with n = 100 and p = 0.01 from 0 to 5, by a table: 0.0005345.
        Ran.Says("0.00053", Id, "spare=5", "slow-requests");
        Assert.True(Ran.Holds(Id, "spare=5", "p99-fast"));
    }

    [Fact]
    public void A_slow_call_makes_the_request_slow_and_a_hedge_rescues_it()
    {
        Assert.Equal(
            ["client return: 1,000", "client violation: 1 100"],
            Ran.Lines(Id, "").TakeLast(2));
        Assert.Equal("client return: 20", Ran.Lines(Id, "hedging=after-p95")[^1]);
        Assert.Equal("client return: 10", Ran.Lines(Id, "width=1")[^1]);
    }

    [Fact]
    public void The_verdict_gives_its_reason_in_numbers()
    {
        Assert.Equal(
            "With 1% slow calls and a fan-out to 100 servers, 63.4% of the requests are slow, more "
            + "than 1%.",
            Ran.Scenario(Id, "").Verdicts.Single().Reason);
        Assert.EndsWith(
            "The hedge does not fire in time: more than 5% of the calls are slow.",
            Ran.Scenario(Id, "slow=6&hedging=after-p95").Verdicts.Single().Reason,
            StringComparison.Ordinal);
    }
}
