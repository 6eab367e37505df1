using Interview.Mocks.Sessions;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Web.Library.Questions;

namespace Interview.Web.Study.Quizzes;

/// <summary>The score that a learner at a given level should aim for.</summary>
internal static class QuizGoal
{
    public static int Compute(IEnumerable<Question> questions, InterviewLevel level) =>
        Compute(questions.Select(question => question.Level), level);

    /// <summary>Computes the goal for questions of the given difficulties.</summary>
    public static int Compute(IEnumerable<int> difficulties, InterviewLevel level) =>
        (int)Math.Round(ExamForecast.Goal(DifficultyLevels.GetTarget(level), difficulties));
}
