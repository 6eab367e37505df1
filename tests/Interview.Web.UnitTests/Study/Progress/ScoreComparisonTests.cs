using Interview.Architecture.Tests;
using Interview.Data.Sessions;
using Interview.Mocks.Sessions;
using Interview.Practice.Scoring;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Results;
using Interview.Web.UnitTests.Study.Quizzes;

namespace Interview.Web.UnitTests.Study.Progress;

/// <summary>The main quiz's goals are 12, 21, and 27.</summary>
public sealed class ScoreComparisonTests
{
    [Theory]
    [InlineData(0, 0, null, "The mid-level goal is 12.")]
    [InlineData(11, 0, null, "The mid-level goal is 12.")]
    [InlineData(14, 0, null, "You've reached the mid-level goal. Senior is 21.")]
    [InlineData(21, 0, null, "You've reached the senior goal. Staff is 27.")]
    [InlineData(30, 0, null, "You've reached the staff goal of 27.")]
    [InlineData(14, 0, InterviewLevel.Senior, "You're 7 short of the senior goal.")]
    [InlineData(29, 0, InterviewLevel.Senior, "You've reached the senior goal of 21.")]
    [InlineData(30, 30, null, "You've seen these before. An exam shows your level.")]
    [InlineData(30, 30, InterviewLevel.Mid, "You've seen these before. An exam shows your level.")]
    [InlineData(13, 5, null, "You've seen 5 of these before. An exam shows your level.")]
    [InlineData(
        22, 5, null,
        "You've reached the mid-level goal. Senior is 21 on new questions, and you've seen 5 of these before.")]
    public void A_score_names_the_goal_that_its_new_questions_reached(
        int correct, int seenAndCorrect, InterviewLevel? level, string expected)
    {
        var questions = ShippedContent.Bank.FindQuiz(MainQuiz.Slug)!.Questions;
        var session = Sessions.Of(QuizMode.Exam) with
        {
            Items = [.. questions.Select((question, index) => Sessions.Item(index, null) with { Question = question })],
        };
        var row = new ScoreRow(ScoreKind.Quiz, "", default, default)
        {
            Answered = new Score(correct, 30),
            Seen = seenAndCorrect,
            CorrectOnNew = correct - seenAndCorrect,
            IsRetake = seenAndCorrect > 15,
        };

        Assert.Equal(expected, new ScoreComparison(row, session, Previous: null, level).Describe());
    }
}
