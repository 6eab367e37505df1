using Bunit;
using Interview.Data.Sessions;
using Interview.Practice;
using Interview.Web.Study.Results;
using Interview.Web.UnitTests.Shared;

namespace Interview.Web.UnitTests.Study.Quizzes;

public sealed class ResultTests : ReadPage
{
    // Scores (right, wrong) by confidence: low (1, 0), middle (2, -2), high (3, -6). With one of two answers right, any
    // single level averages at most 0.5. The bonus is a tenth of the difference.
    [Theory]
    [InlineData(Confidence.High, Confidence.Low, "with the bonus, 60%.")] // 1.5 on average
    [InlineData(Confidence.Low, Confidence.High, "after the penalty, 20%.")] // -2.5
    [InlineData(Confidence.High, Confidence.Middle, "changes nothing.")] // 0.5
    public void Knowing_what_one_knows_is_a_second_figure(Confidence ofRight, Confidence ofWrong, string says)
    {
        var calibration = Show((1, ofRight), (0, ofWrong));

        Assert.Equal("50%", calibration.Find("p strong").TextContent);
        Assert.Contains(says, calibration.Find("p").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_level_says_how_its_answers_compare_with_what_it_pays_for()
    {
        var calibration = Show((1, Confidence.Low), (0, Confidence.High), (0, Confidence.High));

        Assert.Equal(
            [
                "1 · not sure|1|100%|under 67%|slightly underconfident",
                "3 · very sure|2|0%|over 80%|overconfident",
            ],
            calibration.FindAll("tbody tr").Select(row =>
                string.Join('|', row.Children.Select(cell => cell.TextContent.Trim()))));
    }

    [Fact]
    public void The_score_counts_whole_questions_and_treats_partial_credit_as_a_miss()
    {
        var result = new SessionResult(Sessions.Of(QuizMode.Exam, null, 0, 0.5, 0.8, 1));

        Assert.Equal((1, 5, 1), (result.Score, result.Total, result.Unanswered));
    }

    [Theory, InlineData(QuizMode.Practice), InlineData(QuizMode.Exam)]
    public void A_blank_is_not_a_mistake(QuizMode mode) =>
        Assert.Single(new SessionResult(Sessions.Of(mode, 1, 0, null)).MissedIds);

    private IRenderedComponent<CalibrationReport> Show(params (double Score, Confidence Level)[] answers) =>
        Render<CalibrationReport>(it => it.Add(shown => shown.Summary, ConfidenceScoring.Summarize(answers)!));
}
