using Interview.Simulation.Formulas.Reliability;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Formulas.Reliability;

public sealed class ReliabilityTests
{
    private static readonly Fraction ThreeNines = Fraction.Of(999, 1000);

    [Theory]
    [InlineData(99_000, 432)]
    [InlineData(99_900, 43.2)]
    [InlineData(99_950, 21.6)]
    [InlineData(99_990, 4.32)]
    [InlineData(99_999, .432)]
    public void A_month_allows_so_many_minutes_of_outage(int objective, double minutes) =>
        Assert.Equal(minutes, new ErrorBudget(Fraction.Of(objective, 100_000), 30).Minutes.Value.ToDouble());

    [Theory]
    [InlineData(2, .998001)]
    [InlineData(5, .995010)]
    [InlineData(10, .990045)]
    public void Dependencies_in_series_multiply(int parts, double available)
    {
        var series = ComposedAvailability.Series(ThreeNines, parts).Value.ToDouble();

        Assert.Equal(available, series, .0000005);
        Near.Exact(series, ComposedAvailability.Sample(.999, parts, needed: parts, 20_000, new Xoshiro256(22)));
    }

    [Fact]
    public void Two_copies_at_99_percent_give_four_nines()
    {
        Assert.Equal("9999/10000", ComposedAvailability.Parallel(Fraction.Of(99, 100), 2).Value.ToString());
        Near.Exact(.99, ComposedAvailability.Sample(.9, 2, needed: 1, 20_000, new Xoshiro256(23)));
        Assert.Equal("1", ComposedAvailability.Series(ThreeNines, 0).Value.ToString());
        Assert.Equal("0", ComposedAvailability.Parallel(ThreeNines, 0).Value.ToString());
    }

    [Fact]
    public void A_burn_rate_of_14_4_uses_2_percent_in_an_hour_and_empties_the_budget_in_50()
    {
        var budget = new ErrorBudget(ThreeNines, 30);
        var errors = Fraction.Of(144, 10_000);

        Assert.Equal("72/5", budget.BurnRate(errors).Value.ToString());
        Assert.Equal("50", budget.HoursToEmpty(errors).Value!.ToString());
        Assert.Equal(.02, ErrorBudget.Used(60, errors).Value.ToDouble() / budget.Minutes.Value.ToDouble(), 1e-12);
        Assert.Null(budget.HoursToEmpty(Fraction.Of(0, 1)).Value);
    }

    [Theory]
    [InlineData(60, 10)]
    [InlineData(7, 1)]
    [InlineData(30, 4)]
    public void Counting_failed_requests_gives_the_minutes_that_an_incident_uses(int minutes, int failsEvery) =>
        Assert.Equal(
            Enumerable.Range(1, minutes * 1_000).Count(request => request % failsEvery == 0) / 1_000.0,
            ErrorBudget.Used(minutes, Fraction.Of(1, failsEvery)).Value.ToDouble(),
            1e-9);

    [Fact]
    public void A_number_outside_its_range_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => new ErrorBudget(Fraction.Of(1, 1), 30));
        Assert.Throws<ArgumentOutOfRangeException>(() => new ErrorBudget(ThreeNines, 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => ErrorBudget.Used(1, Fraction.Of(2, 1)));
        Assert.Throws<ArgumentOutOfRangeException>(() => ComposedAvailability.Series(Fraction.Of(-1, 2), 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => ComposedAvailability.Parallel(ThreeNines, 1001));
        Assert.Throws<ArgumentOutOfRangeException>(
            () => ComposedAvailability.Sample(.9, 2, needed: 3, 10, new Xoshiro256(1)));
    }
}
