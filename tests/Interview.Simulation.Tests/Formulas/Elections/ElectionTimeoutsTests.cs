using Interview.Simulation.Formulas.Elections;
using Interview.Simulation.Kernel;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Formulas.Elections;

public sealed class ElectionTimeoutsTests
{
    /// <summary>(1 - d/w)^n by hand: (140/150)^4 = (14/15)^4 = 38416/50625.</summary>
    [Theory]
    [InlineData(4, 150, 10, .2412)]
    [InlineData(4, 300, 10, .1268)]
    [InlineData(4, 150, 15, .3439)]
    [InlineData(2, 150, 10, .1289)]
    [InlineData(4, 150, 0, 0)]
    [InlineData(4, 150, 150, 1)]
    [InlineData(4, 10, 200, 1)]
    [InlineData(1, 150, 10, 0)]
    public void The_two_earliest_of_n_draws_are_close_with_the_known_chance(
        int servers, double window, double delay, double chance) =>
        Assert.Equal(chance, new ElectionTimeouts(servers, 150, window).ChanceWithin(delay).Value, .00005);

    [Theory]
    [InlineData(1, 225)]
    [InlineData(2, 200)]
    [InlineData(4, 180)]
    public void The_earliest_of_n_draws_comes_after_one_part_in_n_plus_1(int servers, double mean) =>
        Assert.Equal(mean, new ElectionTimeouts(servers, 150, 150).MeanEarliestMs.Value, 1e-9);

    [Theory]
    [InlineData(2)]
    [InlineData(4)]
    [InlineData(6)]
    public void Drawing_agrees_with_the_closed_forms(int servers)
    {
        var timeouts = new ElectionTimeouts(servers, 150, 150);
        var exact = timeouts.ChanceWithin(10).Value;
        var sampled = timeouts.SampleChanceWithin(10, 20_000, new Xoshiro256(5));
        var random = new Xoshiro256(5);
        var mean = MeanEstimate.Of(
            20_000, () => Enumerable.Range(0, servers).Min(_ => 150 + (150 * random.NextDouble())));

        Assert.Equal(exact, sampled.Share, 4 * Math.Sqrt(exact * (1 - exact) / 20_000));
        Assert.Equal(timeouts.MeanEarliestMs.Value, mean.Mean, 4 * mean.StandardError);
    }

    [Fact]
    public void The_steps_show_the_numbers() =>
        Assert.Equal(
            ["(1 - d/w)^n = (1 - 10/150)^4 = 0.758835", "1 - 0.758835 = 0.241165"],
            new ElectionTimeouts(4, 150, 150).ChanceWithin(10).Steps.Select(step => step.Formula));

    [Fact]
    public void A_number_outside_its_range_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => new ElectionTimeouts(0, 150, 150));
        Assert.Contains(
            "from 1 to 1000",
            Assert.Throws<ArgumentOutOfRangeException>(() => new ElectionTimeouts(1001, 150, 150)).Message,
            StringComparison.Ordinal);
        Assert.Throws<ArgumentOutOfRangeException>(() => new ElectionTimeouts(4, 150, double.NaN));
        Assert.Throws<ArgumentOutOfRangeException>(() => new ElectionTimeouts(4, -1, 150));
        Assert.Throws<ArgumentOutOfRangeException>(() => new ElectionTimeouts(4, 150, 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => new ElectionTimeouts(4, 150, 150).ChanceWithin(-1));
    }
}
