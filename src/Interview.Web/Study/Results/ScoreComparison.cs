using Interview.Mocks.Rounds;
using Interview.Playback.Formatting;
using Interview.Web.Study.Quizzes;

namespace Interview.Web.Study.Results;

/// <summary>Compares a complete sitting with the one before it, and with the goal for a level.</summary>
/// <param name="Previous">The previous complete sitting of the same quiz, if any.</param>
/// <param name="SeenIds">The IDs of the questions that the learner had already answered elsewhere.</param>
internal sealed record ScoreComparison(
    SessionResult Result, SessionResult? Previous, IReadOnlySet<string> SeenIds, InterviewLevel Level)
{
    public int Goal => QuizGoal.Compute(Result.Session.Questions.Select(item => item.Question), Level);

    /// <summary>Whether the score meets the goal only with answers that the learner may have remembered.</summary>
    public bool NeedsNewQuestions => Result.Score >= Goal && ScoreOnNewQuestions < Goal;

    private int ScoreOnNewQuestions =>
        Result.Session.Questions.Count(item => item.IsCorrect && !SeenIds.Contains(item.Question.Id));

    public string Describe()
    {
        string?[] sentences = [DescribeChange(), DescribeSeen(), DescribeGoal()];
        return string.Join(' ', sentences.OfType<string>());
    }

    private string? DescribeChange()
    {
        if (Previous is null)
        {
            return null;
        }

        var lastScore = Previous.Score;
        if (Result.Score == lastScore)
        {
            return "Same as last time.";
        }

        return Result.Score > lastScore ? $"Up from {lastScore}." : $"Down from {lastScore}.";
    }

    private string? DescribeSeen()
    {
        if (SeenIds.Count == 0)
        {
            return null;
        }

        var which = SeenIds.Count < Result.Total ? $"{SeenIds.Count} of these questions" : "these questions";
        return NeedsNewQuestions
            ? $"You've seen {which} before, so this score doesn't show your level."
            : $"You've seen {which} before.";
    }

    private string? DescribeGoal()
    {
        var goal = $"the {LevelLabels.GetInlineLabel(Level)} goal";
        if (Result.Score < Goal)
        {
            return $"You're {Goal - Result.Score} short of {goal}.";
        }

        if (NeedsNewQuestions)
        {
            return null;
        }

        return Result.Hints == 0
            ? $"You've reached {goal}."
            : $"You've reached {goal}, with {Numbers.Pluralize(Result.Hints, "hint")}.";
    }
}
