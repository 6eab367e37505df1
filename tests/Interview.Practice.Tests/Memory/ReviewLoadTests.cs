using Interview.Practice.Memory;

namespace Interview.Practice.Tests.Memory;

public sealed class ReviewLoadTests
{
    [Fact]
    public void To_remember_more_costs_more_reviews_and_the_last_percents_cost_most()
    {
        var (at80, at90, at95, at97) = (
            ReviewLoad.ADay(0.80), ReviewLoad.ADay(0.90), ReviewLoad.ADay(0.95), ReviewLoad.ADay(0.97));

        Assert.True(at80 < at90 && at90 < at95 && at95 < at97);
        Assert.True((at97 - at95) / 2 > (at90 - at80) / 10, "A percent near the top costs no more than one below.");
    }

    /// <summary>
    /// With perfect recall, an item is due on days 2, 13, 59, and 222 (intervals of 2, 11, 46, and 163 days). Lapses
    /// add reviews.
    /// </summary>
    [Fact]
    public void A_new_thing_needs_four_reviews_in_its_first_year_and_some_more_where_it_is_forgotten() =>
        Assert.InRange(ReviewLoad.ADay(0.90), 4, 10);

    [Theory]
    [InlineData(0.69)]
    [InlineData(0.98)]
    public void Nobody_can_want_less_than_70_or_more_than_97_percent(double retention) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => ReviewLoad.ADay(retention));
}
