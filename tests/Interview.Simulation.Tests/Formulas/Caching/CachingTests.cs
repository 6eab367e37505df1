using Interview.Simulation.Formulas.Caching;
using Interview.Simulation.Kernel;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Formulas.Caching;

public sealed class CachingTests
{
    [Theory]
    [InlineData(10, 3000, 30)]
    [InlineData(1000, 200, 200)]
    [InlineData(5000, 50, 250)]
    [InlineData(1, 10, 1)]
    [InlineData(3, 1000, 3)]
    [InlineData(3, 1001, 4)]
    public void Every_request_misses_until_the_first_has_computed_the_value(int rate, int computeMs, int misses) =>
        Assert.Equal(misses, Stampede.Misses(rate, computeMs).Value);

    [Theory]
    [InlineData(1, .0067)]
    [InlineData(.5, .0821)]
    [InlineData(.2, .3679)]
    [InlineData(.1, .6065)]
    [InlineData(0, 1)]
    [InlineData(-5, 1)]
    public void The_chance_of_an_early_refresh_grows_towards_the_expiry(double remaining, double chance)
    {
        var rule = new EarlyRefresh(.2, 1);

        Assert.Equal(chance, rule.Chance(remaining).Value, .00005);
        Near.Exact(rule.Chance(remaining).Value, rule.SampleChance(remaining, 20_000, new Xoshiro256(7)));
    }

    [Theory]
    [InlineData(1000, .2, 1, 600)]
    [InlineData(1000, .2, 4, 600)]
    [InlineData(10, .2, 1, 600)]
    [InlineData(1, .05, 1, 600)]
    [InlineData(100, .5, 2, 1)]
    public void Drawing_request_by_request_gives_the_mean_number_of_refreshes(
        int rate, double compute, double beta, double life)
    {
        var refreshes = new EarlyRefreshes(new EarlyRefresh(compute, beta), rate, life);
        var (count, early) = (new Xoshiro256(8), new Xoshiro256(8));

        Near.Exact(refreshes.Expected.Mean, MeanEstimate.Of(1_000, () => refreshes.Sample(count)));
        var share = Enumerable.Range(0, 1_000).Count(_ => refreshes.Refreshes(early)[0] > 0);
        Near.Exact(refreshes.Expected.EarlyShare, new Estimate(share, 1_000));
    }

    [Fact]
    public void Early_refresh_leaves_a_handful_of_the_two_hundred_recomputations()
    {
        var (mean, early) = new EarlyRefreshes(new EarlyRefresh(.2, 1), 1000, 600).Expected;

        Assert.InRange(mean, 1, 5);
        Assert.InRange(early, .99, 1);
    }

    [Fact]
    public void A_tenth_of_jitter_spreads_a_thousand_expiries_over_two_minutes()
    {
        var spread = new ExpirySpread(1000, 600, .1);

        Assert.Equal(120, spread.Seconds.Value, 1e-9);
        Assert.Equal(8.3333, spread.PerSecond.Value!.Value, .0001);
        Assert.Null(new ExpirySpread(1000, 600, 0).PerSecond.Value);
        Near.Exact(.1, spread.SampleMiddleTenth(new Xoshiro256(9)));
    }

    [Fact]
    public void A_number_outside_its_range_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => Stampede.Misses(0, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => new EarlyRefresh(0, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => new EarlyRefreshes(new EarlyRefresh(1, 1), 0, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => new ExpirySpread(1, 1, 1.5));
    }
}
