using FsCheck;
using FsCheck.Fluent;
using Interview.Practice.Ratings;

namespace Interview.Practice.Tests.Ratings;

public sealed class Glicko2Tests
{
    private static readonly Gen<Rating> AnyRating =
        from value in Gen.Choose(0, 3000)
        from deviation in Gen.Choose(30, 500)
        from volatility in Gen.Choose(1, 200)
        select new Rating(value, deviation, volatility / 1000.0);

    private static readonly Arbitrary<(Rating One, Rating Other)> Pairs =
        (from one in AnyRating from other in AnyRating select (one, other)).ToArbitrary();

    [Fact]
    public void The_example_of_the_paper_comes_out()
    {
        var after = Glicko2.After(
            new Rating(1500, 200, .06),
            [Won(1400, 30), Lost(1550, 100), Lost(1700, 300)],
            days: 1,
            tau: .5);

        Assert.Equal(1464.05, after.Value, .01); // 1464.06 in the paper, which rounds on the way
        Assert.Equal(151.52, after.Deviation, .005);
        Assert.Equal(.05999, after.Volatility, .00001);
    }

    /// <summary>The expected values come from Lichess's rating system, which rates each game immediately.</summary>
    [Theory]
    [InlineData(1500, 500, .09, 1500, 500, .09, 1, 1741.48, 396.69, .0899983)]
    [InlineData(1500, 500, .09, 1500, 500, .09, 0, 1258.52, 396.69, .0899983)]
    [InlineData(1500, 80, .06, 1500, 80, .06, 1, 1517.01, 78.08, .06)]
    [InlineData(1500, 80, .06, 1500, 80, .06, 0, 1482.99, 78.08, .06)]
    [InlineData(1500, 350, .06, 1500, 350, .06, .5, 1500, 290.23, .0599977)]
    [InlineData(1400, 79, .06, 1550, 110, .065, 1, 1422.63, 77.50, .06)]
    [InlineData(1550, 110, .065, 1400, 79, .06, .5, 1537.61, 105.87, .065)]
    [InlineData(1200, 60, .053, 1850, 200, .062, 1, 1216.73, 59.90, .053013)]
    [InlineData(1850, 200, .062, 1200, 60, .053, 0, 1635.99, 196.99, .062028)]
    public void One_game_changes_a_rating_by_how_unexpected_it_was(
        double value, double deviation, double volatility, double other, double otherDeviation, double otherVolatility,
        double score, double valueAfter, double deviationAfter, double volatilityAfter)
    {
        var after = Glicko2.After(
            new Rating(value, deviation, volatility),
            [new Game(new Rating(other, otherDeviation, otherVolatility), score)]);

        Assert.Equal(valueAfter, after.Value, .006);
        Assert.Equal(deviationAfter, after.Deviation, .006);
        Assert.Equal(volatilityAfter, after.Volatility, 1e-5);
    }

    [Fact]
    public void Who_wins_never_falls_and_who_loses_never_rises() => Prop.ForAll(Pairs, pair =>
        After(pair, 1).Value > pair.One.Value && After(pair, 0).Value < pair.One.Value).QuickCheckThrowOnFailure();

    [Fact]
    public void A_game_makes_a_rating_surer() => Prop.ForAll(Pairs, pair =>
        After(pair, 1).Deviation < pair.One.Deviation).QuickCheckThrowOnFailure();

    [Fact]
    public void A_better_score_gives_a_better_rating() => Prop.ForAll(Pairs, pair =>
        After(pair, .4).Value < After(pair, .6).Value).QuickCheckThrowOnFailure();

    [Fact]
    public void To_win_against_a_stronger_one_gives_more() => Prop.ForAll(Pairs, pair =>
    {
        var stronger = pair with { Other = pair.Other with { Value = pair.Other.Value + 100 } };
        return After(stronger, 1).Value > After(pair, 1).Value;
    }).QuickCheckThrowOnFailure();

    [Fact]
    public void Days_without_a_game_only_make_a_rating_less_sure()
    {
        var before = new Rating(1600, 100, .06);

        var after = Glicko2.After(before, [], days: 30);

        Assert.Equal(before with { Deviation = after.Deviation }, after);
        Assert.Equal(Math.Sqrt((100 * 100) + (30 * Math.Pow(.06 * 173.7178, 2))), after.Deviation, 1e-9);
        Assert.Equal(500, Glicko2.After(before, [], days: 100_000).Deviation, 1e-9);
    }

    [Fact]
    public void A_week_and_a_game_are_six_days_without_one_and_a_day_with_it() => Prop.ForAll(Pairs, pair =>
    {
        Game[] games = [new(pair.Other, 1)];
        var (at, sixDays) = (Glicko2.After(pair.One, games, days: 7), Glicko2.After(pair.One, [], days: 6));
        return Math.Abs(at.Value - Glicko2.After(sixDays, games, days: 1).Value) < 1e-9;
    }).QuickCheckThrowOnFailure();

    [Fact]
    public void The_chance_to_be_right_heeds_how_unsure_both_ratings_are()
    {
        Assert.Equal(.376, Glicko2.ChanceToBeRight(new Rating(1400, 80, .06), new Rating(1500, 150, .06)), .0005);
        Prop.ForAll(Pairs, pair =>
            Math.Abs(Glicko2.ChanceToBeRight(pair.One, pair.Other) + Glicko2.ChanceToBeRight(pair.Other, pair.One) - 1)
                < 1e-12).QuickCheckThrowOnFailure();
    }

    [Theory]
    [InlineData(0, .06, 1, 0, .75)]
    [InlineData(200, 0, 1, 0, .75)]
    [InlineData(double.PositiveInfinity, .06, 1, 0, .75)]
    [InlineData(200, double.PositiveInfinity, 1, 0, .75)]
    [InlineData(200, .06, 1, double.NaN, .75)]
    [InlineData(200, .06, 1.1, 0, .75)]
    [InlineData(200, .06, 1, -1, .75)]
    [InlineData(200, .06, 1, 0, 0)]
    public void What_cannot_be_is_refused(double deviation, double volatility, double score, double days, double tau) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => Glicko2.After(
            new Rating(1500, deviation, volatility), [new Game(Rating.Start, score)], days, tau));

    [Fact]
    public void Nobody_has_a_chance_against_a_rating_that_cannot_be()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => Glicko2.ChanceToBeRight(Rating.Start, default));
        Assert.Throws<ArgumentOutOfRangeException>(() =>
            Glicko2.ChanceToBeRight(Rating.Start with { Value = double.NaN }, Rating.Start));
    }

    private static Game Won(double value, double deviation) => new(new Rating(value, deviation, .06), 1);

    private static Game Lost(double value, double deviation) => new(new Rating(value, deviation, .06), 0);

    private static Rating After((Rating One, Rating Other) pair, double score) =>
        Glicko2.After(pair.One, [new Game(pair.Other, score)]);
}
