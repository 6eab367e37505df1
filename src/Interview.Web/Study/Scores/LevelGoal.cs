using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Web.Study.Quizzes;

namespace Interview.Web.Study.Scores;

/// <summary>The score that a level calls for in a quiz or an exam.</summary>
internal sealed record LevelGoal(InterviewLevel Level, int Score, bool IsReached)
{
    /// <summary>Lists the goals, lowest first: the chosen level's, or every level's if none is chosen.</summary>
    /// <param name="correctOnNew">The correct answers to new questions. Seen ones reach no goal.</param>
    public static List<LevelGoal> List(IEnumerable<Question> questions, InterviewLevel? chosen, int correctOnNew) =>
    [
        .. from level in Enum.GetValues<InterviewLevel>()
           where chosen is null || level == chosen
           let score = QuizGoal.Compute(questions, level)
           select new LevelGoal(level, score, correctOnNew > 0 && correctOnNew >= score),
    ];
}
