using System.Globalization;
using Interview.Simulation.Formulas.Replication;
using Interview.Simulation.Kernel;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Formulas.Replication;

public sealed class FailoverLossTests
{
    [Theory]
    [InlineData("1000", "0.8", "800")]
    [InlineData("500", "2", "1000")]
    [InlineData("10", "0.05", "0.5")]
    [InlineData("1000", "0", "0")]
    public void The_writes_of_the_lag_are_lost(string rate, string lag, string lost) =>
        Assert.Equal(Number(lost), FailoverLoss.Lost(Number(rate), Number(lag)).Value);

    [Theory]
    [InlineData(100, .8)]
    [InlineData(50, .05)]
    public void Writes_at_random_moments_lose_as_many_on_average(double rate, double lag)
    {
        var sampled = Samplers.SampleLost(rate, lag, 2000, new Xoshiro256(11));

        var lost = (double)FailoverLoss.Lost((decimal)rate, (decimal)lag).Value;
        Assert.Equal(lost, sampled.Mean, 4 * sampled.StandardError);
    }

    [Fact]
    public void A_negative_lag_or_rate_is_refused() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => FailoverLoss.Lost(1, -1));

    private static decimal Number(string text) => decimal.Parse(text, CultureInfo.InvariantCulture);
}
