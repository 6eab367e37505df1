using Interview.Data.Sessions;
using Interview.Practice.Scoring;

namespace Interview.Web.Study.Progress;

/// <summary>The rows that the address of Progress asks for. Unknown values are ignored.</summary>
/// <param name="Quiz">The slug of the only quiz to list.</param>
/// <param name="Before">If set, only earlier days are listed.</param>
internal sealed record ScoreFilter(ScoreGroup? Group, string? Quiz, DateOnly? Before)
{
    /// <summary>What the list is narrowed to, or null if it has every kind of row.</summary>
    public string? Label
    {
        get
        {
            if (HasQuiz)
            {
                return Quiz == PracticeSessions.Slug ? "Practice" : "One quiz";
            }

            return Group?.Label;
        }
    }

    private bool HasQuiz => !string.IsNullOrWhiteSpace(Quiz);

    public IEnumerable<ScoreRow> Apply(IEnumerable<ScoreRow> rows) => rows.Where(Matches);

    private bool Matches(ScoreRow row)
    {
        if (row.Day >= Before || Group?.Contains(row) == false)
        {
            return false;
        }

        // A practice session's answers are in their day's rows.
        var quiz = row.IsPractice ? PracticeSessions.Slug : row.Sitting?.Quiz;
        return !HasQuiz || quiz == Quiz;
    }
}
