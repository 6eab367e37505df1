using Interview.Simulation.Formulas.Replication;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Formulas.Replication;

public sealed class WriteConflictTests
{
    [Theory]
    [InlineData(.1, 100, .0198)]
    [InlineData(1, 100, .1813)]
    [InlineData(10, 100, .8647)]
    [InlineData(2, 250, .6321)]
    [InlineData(0, 250, 0)]
    public void Writes_conflict_when_they_are_less_than_the_delay_apart(double rate, double delayMs, double share) =>
        Assert.Equal(share, WriteConflict.Share(rate, delayMs).Value, .00005);

    [Theory]
    [InlineData(.1, 100)]
    [InlineData(1, 100)]
    [InlineData(10, 500)]
    public void Runs_of_both_regions_agree(double rate, double delayMs)
    {
        var (all, lost) = (WriteConflict.Share(rate, delayMs).Value, WriteConflict.LostShare(rate, delayMs).Value);
        var sampled = WriteConflict.Sample(rate, delayMs, 20_000, new Xoshiro256(12));
        var sampledLost = WriteConflict.SampleLost(rate, delayMs, 20_000, new Xoshiro256(13));

        Assert.Equal(all, sampled.Share, 4 * Math.Sqrt(all * (1 - all) / sampled.Trials));
        Assert.Equal(lost, sampledLost.Share, 4 * Math.Sqrt(lost * (1 - lost) / sampled.Trials));
    }

    [Fact]
    public void Every_write_without_a_conflict_lets_both_halves_of_the_time_pass()
    {
        // The events "no write before" and "no write after" are independent, so their probabilities multiply.
        var kept = 1 - WriteConflict.LostShare(3, 80).Value;

        Assert.Equal(kept * kept, 1 - WriteConflict.Share(3, 80).Value, 1e-12);
    }

    [Fact]
    public void A_negative_rate_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => WriteConflict.Share(-1, 100));
        Assert.Throws<ArgumentOutOfRangeException>(() => WriteConflict.Sample(-1, 100, 10, new Xoshiro256(1)));
        Assert.Throws<ArgumentOutOfRangeException>(() => WriteConflict.SampleLost(1, 100, 0, new Xoshiro256(1)));
    }
}
