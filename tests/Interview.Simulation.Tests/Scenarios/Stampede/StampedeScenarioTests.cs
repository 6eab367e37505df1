using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Scenarios.Stampede;

public sealed class StampedeScenarioTests
{
    private const string Id = "stampede";

    [Theory]
    [InlineData("rate=10&recompute=3000", "30")]
    [InlineData("rate=1000&recompute=200", "200")]
    [InlineData("rate=5000&recompute=50", "250")]
    [InlineData("policy=single-flight", "1")]
    [InlineData("policy=stale-while-refresh", "1")]
    [InlineData("rate=1&recompute=10", "1")]
    [InlineData("rate=1&recompute=10&policy=xfetch", "1")]
    public void So_many_requests_compute_the_value_of_one_key(string query, string recomputes) =>
        Assert.Equal(recomputes, Ran.Fact(Id, query, "recomputes"));

    /// <summary>A separate program computed these values by summing over which request refreshes first.</summary>
    [Theory]
    [InlineData("rate=10&recompute=3000&ttl=600", "2.629")]
    [InlineData("rate=1000&recompute=200&ttl=60", "2.705")]
    [InlineData("rate=50&recompute=400&ttl=10&beta=0.5", "6.252")]
    [InlineData("rate=20&recompute=250&ttl=30&beta=2", "1.492")]
    public void Early_refresh_computes_a_value_so_often_on_average(string query, string recomputes) =>
        Ran.Says(recomputes, Id, $"{query}&policy=xfetch", "recomputes");

    [Theory]
    [InlineData("", "200")]
    [InlineData("policy=single-flight", "200")]
    [InlineData("policy=stale-while-refresh", "0")]
    public void Only_the_stale_value_keeps_everybody_from_waiting(string query, string waiting) =>
        Assert.Equal(waiting, Ran.Fact(Id, query, "waiting"));

    [Theory]
    [InlineData(1000, "0.67 %")]
    [InlineData(500, "8.2 %")]
    [InlineData(200, "36.8 %")]
    [InlineData(100, "60.7 %")]
    public void The_chance_of_an_early_refresh_grows_towards_the_expiry(int remaining, string chance) =>
        Ran.Says(chance, Id, $"remaining={remaining}&policy=xfetch", "refresh-chance");

    [Fact]
    public void A_thousand_keys_expire_at_once_or_with_jitter_over_two_minutes()
    {
        Assert.Equal("all at once", Ran.Fact(Id, "keys=1000&ttl=600", "expiries"));
        Ran.Says("8.3", Id, "keys=1000&ttl=600&jitter=10", "expiries");
        Assert.Equal("120", Ran.Fact(Id, "keys=1000&ttl=600&jitter=10", "spread"));
    }

    [Fact]
    public void Early_refresh_keeps_the_store_alive_but_not_the_promise_of_a_single_computation()
    {
        Assert.True(Ran.Holds(Id, "policy=xfetch", "store-survives"));
        Assert.False(Ran.Holds(Id, "policy=xfetch", "one-recompute"));
        Assert.True(Ran.Holds(Id, "policy=single-flight", "one-recompute"));
        Assert.False(Ran.Holds(Id, "policy=single-flight&keys=1000", "store-survives"));
        Assert.True(Ran.Holds(Id, "policy=single-flight&keys=1000&jitter=10", "store-survives"));
    }

    // Spreading the keys over two minutes doesn't help a key against its own requests: all 200 of them come in 200 ms.
    [Theory]
    [InlineData("jitter=10", "200", false)]
    [InlineData("jitter=10&store=200", "200", true)]
    [InlineData("jitter=10&keys=10", "400", false)]
    [InlineData("jitter=10&keys=1000&policy=single-flight", "10", true)]
    [InlineData("jitter=10&keys=10000&policy=single-flight", "40", true)]
    [InlineData("jitter=1&ttl=1&keys=70&policy=single-flight", "70", false)]
    [InlineData("keys=1000&policy=single-flight", "1000", false)]
    public void The_store_has_to_survive_the_worst_moment(string query, string load, bool survives)
    {
        Assert.Equal(load, Ran.Fact(Id, query, "store-load"));
        Assert.Equal(survives, Ran.Holds(Id, query, "store-survives"));
    }

    /// <summary>Samples every key's expiry, and counts the expiries within one recompute time after each.</summary>
    [Fact]
    public void More_keys_than_that_overlap_once_in_a_hundred_cases()
    {
        var (random, exceeded) = (new Xoshiro256(99), 0);
        for (var trial = 0; trial < 300; trial++)
        {
            var expiries = Enumerable.Range(0, 1000).Select(_ => random.NextDouble() * 120).Order().ToArray();
            exceeded += expiries.Zip(expiries.Skip(10)).Any(pair => pair.Second < pair.First + 0.2) ? 1 : 0;
        }

        Assert.InRange(exceeded, 0, 10);
    }

    [Fact]
    public void The_other_requests_wait_for_the_single_flight() => Assert.Equal(
        [
            "cache timer {value = expired}",
            "clients send: 1",
            "store receive from clients: 200",
            "clients local: 199",
            "store send",
            "cache receive from store {value = fresh}",
        ],
        Ran.Lines(Id, "policy=single-flight"));

    [Fact]
    public void The_verdicts_give_their_reasons_in_numbers() => Assert.Equal(
        [
            "The value takes 200 ms to compute, and all 200 requests that arrive in that time compute it too.",
            "1 key expires, with 200 recomputations each: the store computes 200 values at the same time, more than "
            + "the 50 it can handle.",
        ],
        Ran.Scenario(Id, "").Verdicts.Select(verdict => verdict.Reason));
}
