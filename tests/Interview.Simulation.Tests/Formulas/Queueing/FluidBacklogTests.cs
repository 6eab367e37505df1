using Interview.Simulation.Formulas.Queueing;

namespace Interview.Simulation.Tests.Formulas.Queueing;

public sealed class FluidBacklogTests
{
    [Fact]
    public void A_burst_of_a_minute_at_twice_the_capacity_takes_two_minutes_to_drain_at_half_of_it()
    {
        var backlog = new FluidBacklog(200, 100, 60, 50, bound: null);

        Assert.Equal(100, backlog.Growth.Value);
        Assert.Equal(6000, backlog.AfterBurst.Value);
        Assert.Equal(Fraction.Of(120, 1), backlog.DrainSeconds.Value);
        Assert.False(backlog.GrowsForEver);
    }

    [Fact]
    public void A_bound_turns_the_rest_away_and_back_pressure_lets_the_producers_hold_it()
    {
        var backlog = new FluidBacklog(200, 100, 60, 50, bound: 1000);

        Assert.Equal(1000, backlog.AfterBurst.Value);
        Assert.Equal(5000, backlog.OverBound.Value);
        Assert.Equal(Fraction.Of(20, 1), backlog.DrainSeconds.Value);
        Assert.Equal(Fraction.Of(100, 1), backlog.HeldBackSeconds.Value);
    }

    [Theory]
    [InlineData(120, 100, 60, 120)]
    [InlineData(200, 100, 60, 100)]
    public void What_leaves_no_spare_capacity_never_drains(int burst, int capacity, int seconds, int later) =>
        Assert.Null(new FluidBacklog(burst, capacity, seconds, later, null).DrainSeconds.Value);

    [Theory]
    [InlineData(200, 100, 60, 50, null)]
    [InlineData(200, 100, 60, 50, 1000)]
    [InlineData(37, 20, 11, 13, null)]
    [InlineData(10, 20, 100, 20, null)]
    public void Counting_thousandths_of_a_message_every_millisecond_gives_the_same(
        int burst, int capacity, int seconds, int later, int? bound)
    {
        var (backlog, most, turnedAway, lastMs) = (0L, 0L, 0L, 0);
        for (var ms = 1; ms <= 400_000; ms++)
        {
            backlog = Math.Max(0, backlog + (ms <= seconds * 1000 ? burst : later) - capacity);
            if (bound is { } bounded && backlog > bounded * 1000L)
            {
                turnedAway += backlog - (bounded * 1000L);
                backlog = bounded * 1000L;
            }

            most = Math.Max(most, backlog);
            lastMs = backlog > 0 ? ms : lastMs;
        }

        var fluid = new FluidBacklog(burst, capacity, seconds, later, bound);

        Assert.Equal(1000 * fluid.AfterBurst.Value, most);
        Assert.Equal(1000 * fluid.OverBound.Value, turnedAway);
        Assert.Equal(
            fluid.DrainSeconds.Value!.ToDouble(), most == 0 ? 0 : (lastMs / 1000.0) - seconds, .0015);
    }

    [Fact]
    public void A_number_outside_its_range_is_refused_with_the_range()
    {
        var refused = Assert.Throws<ArgumentOutOfRangeException>(() => new FluidBacklog(1, 0, 1, 1, null));

        Assert.Equal("capacity", refused.ParamName);
        Assert.Contains("from 1 to 1000000", refused.Message, StringComparison.Ordinal);
    }

    // Capacity is 100/s. Arrivals are 200/s for a minute, then 50/s, so the backlog grows 100/s, then drains 50/s.
    [Theory]
    [InlineData(null, 0, 0)]
    [InlineData(null, 30, 3000)]
    [InlineData(null, 60, 6000)]
    [InlineData(null, 120, 3000)]
    [InlineData(null, 180, 0)]
    [InlineData(null, 1000, 0)]
    [InlineData(500, 2.5, 250)]
    [InlineData(500, 5, 500)]
    [InlineData(500, 60, 500)]
    [InlineData(500, 66, 200)]
    [InlineData(500, 70, 0)]
    public void The_backlog_of_a_burst_grows_to_its_end_or_its_bound_and_then_shrinks(
        int? bound, double seconds, double waiting) =>
        Assert.Equal(waiting, new FluidBacklog(200, 100, 60, 50, bound).WaitingAt(seconds), 9);

    [Theory]
    [InlineData(null, 70, 200)]
    [InlineData(150, 70, 150)]
    public void A_backlog_that_grows_after_the_burst_grows_to_its_bound_only(
        int? bound, double seconds, double waiting) =>
        Assert.Equal(waiting, new FluidBacklog(100, 100, 60, 120, bound).WaitingAt(seconds), 9);

    [Theory]
    [InlineData(-1)]
    [InlineData(double.NaN)]
    public void A_time_before_the_burst_has_no_backlog(double seconds) => Assert.Equal(
        "seconds",
        Assert.Throws<ArgumentOutOfRangeException>(
            () => new FluidBacklog(2, 1, 1, 1, null).WaitingAt(seconds)).ParamName);
}
