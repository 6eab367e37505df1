using Interview.Practice.Hiring;
using Interview.Practice.Scoring;

namespace Interview.Practice.Tests.Scoring;

public sealed class CandidateScoreTests
{
    [Fact]
    public void Each_answer_counts_by_its_points_and_an_ungraded_one_is_left_out()
    {
        var total = CandidateScore.Sum([(1, 3), (0.5, 4), (0, 1), (null, 10)]);

        Assert.Equal(new CandidateScore(Points: 5, MaxPoints: 8), total);
        Assert.Equal(0.625, total.Share);
    }

    [Fact]
    public void Nothing_graded_is_a_share_of_zero() => Assert.Equal(0, CandidateScore.Sum([(null, 2)]).Share);

    [Fact]
    public void Totals_that_differ_only_by_rounding_tie_in_a_ranking() =>
        Assert.Equal(new CandidateScore(0.3, 1).RankingShare, new CandidateScore(0.1 + 0.2, 1).RankingShare);

    [Fact]
    public void The_other_questions_take_over_the_points_of_an_excluded_one()
    {
        Assert.Equal(2.5, CandidateScore.Reweight(points: 2, keptPoints: 8, excludedPoints: 2));
        Assert.Equal(0, CandidateScore.Reweight(points: 0, keptPoints: 0, excludedPoints: 2));
    }

    [Theory]
    [InlineData(false, 4.5)]
    [InlineData(true, 2.25)]
    public void A_spoken_answer_earns_its_share_of_the_rubric_or_half_of_that(bool isPartial, double expected) =>
        Assert.Equal(expected, CandidateScore.ScoreByRubric(maxPoints: 6, met: 3, rubricLength: 4, isPartial));

    [Theory]
    [InlineData(6, 6, 4, 8)]
    [InlineData(1, 1, 0, 3)]
    [InlineData(9, 9, 7, 10)]
    [InlineData(4, 7, 4, 9)]
    [InlineData(7, 4, 2, 7)]
    public void The_likely_range_stays_on_the_scale_and_includes_the_earned_points(
        double points, double adjusted, double low, double high) =>
        Assert.Equal((low, high), new CandidateScore(points, 10).GetLikelyRange(adjusted, margin: 2));

    [Theory]
    [InlineData(9.5, 0, 0)]
    [InlineData(10, 0, 1)]
    [InlineData(5, 0, -1)]
    [InlineData(5, 4, 0)]
    public void A_total_within_the_margin_of_the_passing_score_is_too_close_to_call_unless_it_is_perfect(
        double points, double adjustment, int expected)
    {
        var precision = new Precision(StandardError: 1, new CutScore(Points: 9, Error: 0, EstimatedScores: []));

        Assert.Equal(
            expected,
            new CandidateScore(points, 10).CompareWithPassingScore(precision, adjustment, typedPassingScore: 9));
    }
}
