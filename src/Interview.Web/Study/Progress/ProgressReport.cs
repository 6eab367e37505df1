using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Results;
using Interview.Web.Study.Scores;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Progress;

/// <summary>What the parts of Progress share.</summary>
/// <param name="Latest">The latest complete quiz or exam, if any.</param>
internal sealed record ProgressReport(DailyPlan Day, ScoreList Scores, ScoreComparison? Latest, QuestionBank Bank)
{
    public ScoreText Text { get; } = new(Bank, Day);

    public TopicOverview Topics { get; } = new(Bank, Day);

    /// <summary>Whether complete sittings of the main quiz are all that the learner has done.</summary>
    public bool IsOnlyMainQuiz =>
        Latest is not null && Scores.Rows.All(row => row is { IsComplete: true, Sitting.Quiz: MainQuiz.Slug });
}
