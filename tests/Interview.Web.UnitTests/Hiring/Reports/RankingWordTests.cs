using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Web.Hiring.PassingScores;
using Interview.Web.Hiring.People.Table;

namespace Interview.Web.UnitTests.Hiring.Reports;

public sealed class RankingWordTests
{
    [Theory]
    [InlineData(2, Decision.Open, "Needs grading")]
    [InlineData(1, Decision.Open, "Needs another grade")]
    [InlineData(0, Decision.Open, "To decide")]
    [InlineData(1, Decision.Advance, "Advanced")]
    [InlineData(0, Decision.Decline, "Declined")]
    public void What_is_next_depends_on_reviews_and_the_decision(int missing, Decision decision, string next)
    {
        var candidate = Scored(20) with { ReviewsMissing = missing, IsFinal = missing == 0, Decision = decision };

        Assert.Equal(next, StageText.DescribeState(new TestStage(new(Guid.Empty, "", null), candidate, null!)));
    }

    [Fact]
    public void A_candidate_who_withdrew_needs_no_decision() => Assert.Equal(
        StageState.Closed, TestStage.GetState(Scored(20) with { IsFinal = true, HasWithdrawn = true }));

    [Fact]
    public void A_candidate_who_withdrew_is_not_counted_and_is_listed_last()
    {
        RankedCandidate[] ranking =
        [
            Scored(28) with { Group = ScoreGroup.Above, HasWithdrawn = true },
            Scored(20) with { Group = ScoreGroup.Close },
        ];

        var rows = ranking.OrderBy(RankingGroups.Of).ToList();

        Assert.Equal("No one is above the passing score. 1 is too close to call.", ScoreScaleText.Summarize(ranking));
        Assert.True(rows[^1].HasWithdrawn);
    }

    [Fact]
    public void A_score_is_not_rounded_up_to_a_passing_score() =>
        Assert.Equal("11.96", ScoreScaleText.FormatScore(11.96));

    [Theory]
    [InlineData(7, "16 answers in 7 s")]
    [InlineData(390, "16 answers in 6 min")]
    public void A_hasty_attempt_is_said_as_it_is(int seconds, string words) =>
        Assert.Equal(
            words, ScoreScaleText.DescribePace(Scored(20) with { Answers = 16, Took = TimeSpan.FromSeconds(seconds) }));

    [Theory]
    [InlineData(.49, null)]
    [InlineData(.5, "Drew harder questions, so we add 0.5 points when grouping.")]
    [InlineData(-1, "Drew easier questions, so we subtract 1 point when grouping.")]
    public void The_luck_of_a_draw_is_told_from_half_a_point_on(double adjustment, string? words) =>
        Assert.Equal(words, ScoreScaleText.DescribeAdjustment(Scored(20) with { Adjustment = adjustment }));

    [Theory]
    [InlineData(" 12.5 ", true, 12.5)]
    [InlineData("12,5", true, 12.5)]
    [InlineData("60 %", true, 12.0)]
    [InlineData("", true, null)]
    [InlineData("1,000", false, null)]
    [InlineData("-1", false, null)]
    [InlineData("NaN", false, null)]
    [InlineData("%", false, null)]
    public void A_passing_score_is_points_or_a_percentage(string text, bool isValid, double? expected) =>
        Assert.Equal((isValid, expected), (PassingScoreParser.TryParse(text, 20, out var points), points));

    /// <summary>Creates a candidate with the given score out of 30.</summary>
    private static RankedCandidate Scored(double points) =>
        new(Guid.NewGuid(), 1, "Some Name", points, 30, null, null, null, 0, NeedsReview: false, Decision.Open);
}
