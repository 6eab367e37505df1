using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.CrossShard;

public sealed class CrossShardScenarioTests
{
    [Theory]
    [InlineData("shards=10&f=0", "10")]
    [InlineData("shards=10&f=0.1", "9.09")]
    [InlineData("shards=10&f=0.3", "7.69")]
    [InlineData("shards=10&f=0.5", "6.67")]
    [InlineData("shards=10&f=1", "5")]
    [InlineData("shards=2&f=1", "1.0")]
    [InlineData("shards=1&f=1", "1")]
    public void Each_two_shard_transaction_costs_the_capacity_of_two(string query, string capacity) =>
        Assert.True(Ran.Value("cross-shard", query, "capacity").IsMatchedBy(capacity));

    [Theory]
    [InlineData("p=0.01&width=5", "4.9%")]
    [InlineData("p=0.01&width=20", "18.2%")]
    [InlineData("p=0.01&width=100", "63.4%")]
    public void A_wide_query_is_often_slow(string query, string share)
    {
        var fact = Ran.Scenario("cross-shard", query).Find("scatter-slow")!;
        var exact = ((DecimalValue)fact.Value).Number;

        Assert.True(fact.Value.IsMatchedBy(share));
        Assert.Equal(exact, fact.Sampled!.Share, 4 * Math.Sqrt(exact * (1 - exact) / fact.Sampled.Trials));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("two-phase-commit=on", true)]
    [InlineData("f=0", true)]
    [InlineData("shards=1&f=1", true)]
    [InlineData("shards=2&f=0.01", false)]
    public void Half_a_transaction_can_stay_unless_both_shards_decide_together(string query, bool atomic)
    {
        var run = Ran.Scenario("cross-shard", query);

        Assert.Equal(atomic, Assert.Single(run.Verdicts).Holds);
        Ran.Check(run);
    }

    [Fact]
    public void The_run_loses_money_between_the_two_commits() => Assert.Equal(
        "S1 violation: S2 10",
        Ran.Scenario("cross-shard", "").Lines()[^1]);
}
