using FsCheck;
using FsCheck.Fluent;

namespace Interview.Practice.Tests;

public sealed class ConfidenceScoringTests
{
    private const double Close = 1e-12;

    [Theory]
    [InlineData(1, Confidence.Low, 1)]
    [InlineData(1, Confidence.Middle, 2)]
    [InlineData(1, Confidence.High, 3)]
    [InlineData(0, Confidence.Low, 0)]
    [InlineData(0, Confidence.Middle, -2)]
    [InlineData(0, Confidence.High, -6)]
    [InlineData(.5, Confidence.Low, .5)]
    [InlineData(.5, Confidence.High, 1.5)]
    [InlineData(-.25, Confidence.Low, 0)]
    [InlineData(-.25, Confidence.High, -6)]
    public void An_answer_is_marked_by_score_and_confidence(double fraction, Confidence level, double mark) =>
        Assert.Equal(mark, ConfidenceScoring.Score(fraction, level), Close);

    [Theory]
    [InlineData(.0000005, -6)]
    [InlineData(.000001, .000003)]
    public void A_score_that_is_nearly_nothing_counts_as_wrong(double fraction, double mark) =>
        Assert.Equal(mark, ConfidenceScoring.Score(fraction, Confidence.High), Close);

    [Theory]
    [InlineData(1.01)]
    [InlineData(-1.01)]
    [InlineData(double.NaN)]
    public void A_score_outside_its_range_is_refused(double fraction)
    {
        var refused =
            Assert.Throws<ArgumentOutOfRangeException>(() => ConfidenceScoring.Score(fraction, Confidence.Low));
        Assert.Equal("fraction", refused.ParamName);
        Assert.Equal(fraction, refused.ActualValue);
    }

    [Fact]
    public void A_level_that_does_not_exist_is_refused() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => ConfidenceScoring.Score(1, (Confidence)4));

    [Theory]
    [InlineData(1, .5, .05)]
    [InlineData(2, .9, -.01)]
    [InlineData(.6, .9, -.15)]
    [InlineData(3, 1, 0)]
    public void The_bonus_pays_for_good_self_judgement(double average, double accuracy, double bonus) =>
        Assert.Equal(bonus, ConfidenceScoring.Bonus(average, accuracy), Close);

    [Theory]
    [InlineData(3.1, 1)]
    [InlineData(-6.1, 1)]
    [InlineData(1, 1.1)]
    [InlineData(1, double.NaN)]
    public void There_is_no_bonus_for_an_average_or_an_accuracy_that_cannot_be(double average, double accuracy) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => ConfidenceScoring.Bonus(average, accuracy));

    [Fact]
    public void The_best_level_changes_at_two_thirds_and_at_four_fifths()
    {
        Prop.ForAll(Gen.Choose(0, 1000).ToArbitrary(), thousandths =>
        {
            var chance = thousandths / 1000.0;
            var best = Enum.GetValues<Confidence>().MaxBy(level =>
                (chance * ConfidenceScoring.Score(1, level)) + ((1 - chance) * ConfidenceScoring.Score(0, level)));
            var inBand =
                chance switch { < 2.0 / 3 => Confidence.Low, < 0.8 => Confidence.Middle, _ => Confidence.High };
            return best == inBand || thousandths == 800; // There two levels pay the same, but for rounding.
        }).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void No_answers_have_no_summary() =>
        Assert.Null(ConfidenceScoring.Summarize([]));

    [Fact]
    public void A_summary_counts_averages_and_judges()
    {
        // Right/middle: 2. Right/high: 3. Wrong/high: -6. Half right/low: 0.5. The total is -0.5 out of 4.
        var summary = ConfidenceScoring.Summarize(
            [(1, Confidence.Middle), (1, Confidence.High), (0, Confidence.High), (.5, Confidence.Low)]);

        Assert.NotNull(summary);
        Assert.Equal(4, summary.Count);
        Assert.Equal(.625, summary.Accuracy, Close); // 2.5 of 4
        Assert.Equal(-.125, summary.Average, Close);
        Assert.Equal(.625, summary.Expected, Close); // the lowest level pays best under 2/3
        Assert.Equal(-.075, summary.Bonus, Close);
        Assert.Equal(.55, summary.AccuracyWithBonus, Close);
        Assert.Equal([Confidence.Low, Confidence.Middle, Confidence.High], summary.Levels.Select(level => level.Level));
        Assert.Equal([1, 1, 2], summary.Levels.Select(level => level.Count));
        Assert.Equal([.5, 1, .5], summary.Levels.Select(level => level.Share));
    }

    [Fact]
    public void A_level_that_was_not_used_is_not_judged()
    {
        var summary = ConfidenceScoring.Summarize([(1, Confidence.High)]);

        Assert.Equal(Confidence.High, Assert.Single(summary!.Levels).Level);
    }
}
