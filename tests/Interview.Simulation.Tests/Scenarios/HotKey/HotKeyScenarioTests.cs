using Interview.Simulation.Kernel;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.HotKey;

public sealed class HotKeyScenarioTests
{
    [Theory]
    [InlineData("keys=1000&shards=10", "19.31%")]
    [InlineData("keys=1000&shards=100", "14.00%")]
    [InlineData("keys=1000&shards=1000", "13.36%")]
    [InlineData("remedy=more-shards", "13.36%")]
    // With the top key salted, the second key's shard is the hottest: 6.68% plus its other keys.
    [InlineData("remedy=salt&k=10", "7.11%")]
    [InlineData("remedy=salt&k=20", "7.11%")]
    [InlineData("remedy=local-cache", "7.11%")]
    [InlineData("remedy=coalescing&absorbed=1", "7.11%")]
    [InlineData("exponent=1.5&shards=20&remedy=salt&k=2", "20.11%")]
    [InlineData("exponent=1.5&shards=20&remedy=local-cache&absorbed=0.5", "21.19%")]
    [InlineData("shards=1&remedy=salt", "100%")]
    // Computed separately in Python, from the same hashes.
    [InlineData("remedy=salt&hot-keys=13", "1.79%")]
    [InlineData("remedy=local-cache&hot-keys=13", "1.98%")]
    [InlineData("shards=20&remedy=replicate&k=5&hot-keys=13", "5.12%")]
    [InlineData("remedy=ring", "13.67%")]
    [InlineData("shards=5&remedy=ring", "29.41%")]
    // The top key alone is 1 / 7.4855, and a single other shard gets the rest.
    [InlineData("remedy=dedicated&hot-keys=13", "13.36%")]
    [InlineData("shards=1&remedy=dedicated", "86.64%")]
    public void The_hottest_shard_has_the_shares_of_all_its_keys(string query, string share)
    {
        var fact = Ran.Scenario("hot-key", query).Find("hottest-share")!;
        var exact = ((DecimalValue)fact.Value).Number;

        Assert.True(fact.Value.IsMatchedBy(share));
        Assert.Equal(exact, fact.Sampled!.Share, 4 * Math.Sqrt(exact * (1 - exact) / fact.Sampled.Trials) + 1e-12);
    }

    [Theory]
    [InlineData("keys=100", "19.28%")]
    [InlineData("keys=1000", "13.36%")]
    [InlineData("keys=1000000", "6.95%")]
    [InlineData("exponent=0", "0.1%")]
    public void The_hot_key_has_its_share_by_Zipfs_law(string query, string share) =>
        Assert.True(Ran.Value("hot-key", query, "top-share").IsMatchedBy(share));

    // Sums each key's share (1/i over the 1,000th harmonic number) on the shard that it hashes to.
    [Theory, InlineData(7), InlineData(100), InlineData(1000)]
    public void The_hottest_share_is_the_largest_sum_of_shares_on_one_shard(int shards)
    {
        var loads = new double[shards];
        foreach (var key in Enumerable.Range(1, 1000))
        {
            loads[(int)(SplitMix64.Mix((ulong)key) % (ulong)shards)] += 1.0 / key / 7.485470860550345;
        }

        var hottest = (DecimalValue)Ran.Value("hot-key", $"shards={shards}", "hottest-share");

        Assert.Equal(loads.Max(), hottest.Number, 1e-12);
    }

    [Theory]
    [InlineData("")]
    [InlineData("remedy=more-shards")]
    [InlineData("keys=100&shards=5")]
    public void A_key_is_on_the_same_shard_each_time(string query)
    {
        var served = Enumerable.Range(1, 5)
            .SelectMany(seed => Ran.Scenario("hot-key", query, (ulong)seed).Trace.Events)
            .Where(happened => happened.Kind == TraceEventKind.Receive)
            .Select(happened => Outline.Stated(happened.Text).ToArray())
            .ToArray();

        Assert.All(served.GroupBy(item => item[1], item => item[0]), key => Assert.Single(key.Distinct()));
        Assert.Contains(served, item => item is ["1", "key-1"]);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("headroom=10", false)]
    [InlineData("remedy=more-shards&headroom=10", false)]
    [InlineData("remedy=salt&headroom=10", true)]
    [InlineData("remedy=local-cache&headroom=10", true)]
    [InlineData("remedy=coalescing&headroom=10", true)]
    // The second most popular key is too much for a shard as well.
    [InlineData("remedy=salt", false)]
    [InlineData("remedy=salt&k=100&shards=1000", false)]
    [InlineData("remedy=coalescing&keys=1000000&exponent=1.5", false)]
    [InlineData("exponent=0", true)]
    [InlineData("shards=1", true)]
    public void A_shard_breaks_when_its_keys_are_more_than_it_can_serve(string query, bool holds)
    {
        var run = Ran.Scenario("hot-key", query);

        Assert.Equal(holds, Assert.Single(run.Verdicts).Holds);
        Ran.Check(run);
    }

    [Theory, InlineData(1), InlineData(50), InlineData(100), InlineData(1000)]
    public void No_number_of_shards_of_one_size_cures_a_hot_key(int shards)
    {
        var run = Ran.Scenario("hot-key", $"headroom=10&sized-for=100&shards={shards}");

        Assert.True(run.Find("capacity")!.Value.IsMatchedBy("10%"));
        Assert.False(Assert.Single(run.Verdicts).Holds);
    }

    [Fact]
    public void A_copied_key_is_read_from_one_copy() =>
        Assert.Equal(new WholeValue(1), Ran.Value("hot-key", "remedy=replicate&k=20", "gathers"));

    [Fact]
    public void The_reason_gives_both_numbers() => Assert.Equal(
        "The hottest shard gets 14% of all requests and can serve 3%: it's overloaded.",
        Ran.Scenario("hot-key", "").Verdicts.Single().Reason);

    [Fact]
    public void A_salted_key_is_read_from_all_its_parts() =>
        Assert.Equal(new WholeValue(20), Ran.Value("hot-key", "remedy=salt&k=20", "gathers"));

    [Theory]
    [InlineData(20, "0", 1)]
    [InlineData(20, "0.05", 1.95)]
    [InlineData(50, "0.5", 25.5)]
    [InlineData(200, "1", 200)]
    public void A_request_without_the_key_loads_every_shard(int shards, string scatter, double shardsAsked)
    {
        var run = Ran.Scenario("hot-key", $"keys=1000000&exponent=0&shards={shards}&scatter={scatter}");
        var hottest = run.Find("hottest-share")!;

        Assert.Equal(shardsAsked, ((DecimalValue)run.Find("shards-asked")!.Value).Number, tolerance: 1e-6);
        Assert.Equal(shardsAsked / shards, ((DecimalValue)hottest.Value).Number, tolerance: 0.001);
        Assert.Equal(shardsAsked / shards, hottest.Sampled!.Share, tolerance: 0.015);
        Ran.Check(run);
    }
}
