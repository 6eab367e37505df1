using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.MultiLeader;

public sealed class MultiLeaderScenarioTests
{
    [Theory]
    [InlineData("rate=0.1&delay=100", "1.98%")]
    [InlineData("rate=1&delay=100", "18.13%")]
    [InlineData("rate=10&delay=100", "86.47%")]
    [InlineData("rate=1&delay=100&policy=merge", "18.13%")]
    [InlineData("rate=10&delay=500&policy=home-region", "0")]
    public void Writes_conflict_as_often_as_rate_and_delay_say(string query, string share)
    {
        var fact = Ran.Scenario("multi-leader", query).Find("conflict-share")!;
        var exact = ((DecimalValue)fact.Value).Number;

        Assert.True(fact.Value.IsMatchedBy(share));
        if (fact.Sampled is { } sampled)
        {
            Assert.Equal(exact, sampled.Share, 4 * Math.Sqrt(exact * (1 - exact) / sampled.Trials));
        }
    }

    [Theory]
    // 1 - exp(-0.1): the other region writes within the delay after.
    [InlineData("", "9.52%", false)]
    [InlineData("policy=home-region", "0", true)]
    [InlineData("policy=merge", "0", true)]
    public void Only_the_latest_time_stamp_discards_writes(string query, string lost, bool holds)
    {
        for (var seed = 0UL; seed < 5; seed++)
        {
            var run = Ran.Scenario("multi-leader", query, seed);

            Assert.True(run.Find("lost-share")!.Value.IsMatchedBy(lost));
            Assert.Equal(holds, Assert.Single(run.Verdicts).Holds);
            Ran.Check(run);
        }
    }

    [Fact]
    public void The_two_writes_shown_are_less_than_the_delay_apart()
    {
        var trace = Ran.Scenario("multi-leader", "delay=10").Trace;
        var gap = trace.Events.First(other => trace.Lanes[other.Lane].Id == "C2").AtMicroseconds!.Value;

        Assert.InRange(gap, 1, 9_999);
    }

    [Theory]
    [InlineData("policy=home-region&delay=35", "70")]
    [InlineData("policy=home-region&delay=500", "1000")]
    [InlineData("policy=merge", "0")]
    [InlineData("policy=lww", "0")]
    public void Only_a_write_to_another_home_region_waits_for_a_round_trip(string query, string milliseconds) =>
        Assert.Equal(milliseconds, Ran.Fact("multi-leader", query, "wait"));
}
