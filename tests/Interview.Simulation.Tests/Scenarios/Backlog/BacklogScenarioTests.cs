namespace Interview.Simulation.Tests.Scenarios.Backlog;

public sealed class BacklogScenarioTests
{
    private const string Id = "backlog";

    [Fact]
    public void A_minute_at_twice_the_capacity_leaves_6000_messages_for_two_minutes()
    {
        Assert.Equal("6000", Ran.Fact(Id, "", "peak"));
        Assert.Equal("120", Ran.Fact(Id, "", "drain"));
        Assert.Equal("60", Ran.Fact(Id, "", "oldest-age"));
        Assert.Equal("100", Ran.Fact(Id, "", "growth"));
    }

    [Fact]
    public void Above_capacity_the_backlog_grows_by_20_a_second_forever()
    {
        const string Overload = "rate=120&capacity=100&later=120";

        Assert.Equal("20", Ran.Fact(Id, Overload, "growth"));
        Assert.Equal("grows forever", Ran.Fact(Id, Overload, "peak"));
        Assert.Equal("never", Ran.Fact(Id, Overload, "drain"));
        Assert.Equal("grows without end", Ran.Fact(Id, Overload, "time-in-system"));
        Assert.Contains(
            "the backlog grows forever",
            Ran.Scenario(Id, Overload).Verdicts.Single().Reason,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(50, "20")]
    [InlineData(80, "50")]
    [InlineData(90, "100")]
    [InlineData(95, "200")]
    [InlineData(99, "1000")]
    public void The_mean_time_in_the_system_explodes_near_the_capacity_of_100(int rate, string milliseconds) =>
        Assert.Equal(milliseconds, Ran.Fact(Id, $"rate={rate}", "time-in-system"));

    [Theory]
    [InlineData("bounded=on&bound=1000", "1000", "5000", "20")]
    [InlineData("bounded=on&bound=100000", "6000", "0", "120")]
    [InlineData("shedding=on", "0", "6000", "0")]
    [InlineData("shedding=on&later=500", "0", "6000", "0")]
    [InlineData("bounded=on&bound=7&later=101", "7", "5993", "never")]
    [InlineData("later=100", "6000", "0", "never")]
    [InlineData("burst=0", "0", "0", "0")]
    public void What_is_not_held_is_refused(string query, string peak, string refused, string drain)
    {
        Assert.Equal(peak, Ran.Fact(Id, query, "peak"));
        Assert.Equal(refused, Ran.Fact(Id, query, "refused"));
        Assert.Equal(drain, Ran.Fact(Id, query, "drain"));
    }

    [Fact]
    public void The_violation_comes_when_the_backlog_is_worth_more_than_the_age_allowed()
    {
        var lines = Ran.Lines(Id, "");

        // 10 s at 100 a second are 1000 messages, and they are there after 10 s of growth by 100 a second.
        Assert.Contains("queue receive from producers: 10 1,000 {backlog = 1,000}", lines);
        Assert.Contains("queue violation: 10", lines);
        Assert.Equal("queue local", lines[^1]);
    }

    [Fact]
    public void The_verdict_gives_its_reason_in_numbers() => Assert.Equal(
        "At most 500 messages wait, and 100 are processed per second: the last of them waits 5 s, within the "
        + "10 s allowed. The overflow is rejected: 5,500 messages in the burst.",
        Ran.Scenario(Id, "bounded=on&bound=500").Verdicts.Single().Reason);
}
