using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests;

public sealed class EstimateTests
{
    [Theory]
    // Newcombe, "Two-sided confidence intervals for the single proportion" (1998), table I, method 3.
    [InlineData(81, 263, .2553, .3662)]
    [InlineData(15, 148, .0624, .1605)]
    [InlineData(0, 20, 0, .1611)]
    [InlineData(1, 29, .0061, .1718)]
    public void The_likely_interval_is_Wilsons(int hits, int trials, double low, double high)
    {
        var likely = new Estimate(hits, trials).Likely;

        Assert.Equal(low, likely.Low, .00005);
        Assert.Equal(high, likely.High, .00005);
    }

    [Fact]
    public void Only_hits_reach_exactly_1() => Assert.Equal(1, new Estimate(5, 5).Likely.High);

    [Theory]
    [InlineData(0, 0)]
    [InlineData(-1, 5)]
    [InlineData(6, 5)]
    public void Impossible_counts_are_refused(int hits, int trials) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new Estimate(hits, trials));

    [Fact]
    public void A_mean_comes_with_its_standard_error()
    {
        // 2, 4, 4, 4, 5, 5, 7, 9 has the mean 5 and the sample variance 32/7.
        var outcomes = new Queue<double>([2, 4, 4, 4, 5, 5, 7, 9]);

        var estimate = MeanEstimate.Of(8, outcomes.Dequeue);

        Assert.Equal((5, 8), (estimate.Mean, estimate.Trials));
        Assert.Equal(Math.Sqrt(32.0 / 7 / 8), estimate.StandardError, 1e-12);
        Assert.Throws<ArgumentOutOfRangeException>(() => MeanEstimate.Of(1, () => 0));
    }
}
