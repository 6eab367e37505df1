using Interview.Data.Sessions;
using Interview.Practice.Scoring;

namespace Interview.Web.Study.Progress;

/// <summary>The rows that the address of Progress asks for. Unknown values are ignored.</summary>
/// <param name="Quiz">The slug of the only quiz to list.</param>
/// <param name="Mode"><c>exam</c> for timed sittings, or <c>practice</c> for untimed ones and daily practice.</param>
/// <param name="Sort"><c>started</c>, <c>title</c>, or <c>score</c>, with a minus sign for ascending order.</param>
/// <param name="Before">If set, only earlier days are listed.</param>
internal sealed record ScoreFilter(ScoreGroup? Group, string? Quiz, string? Mode, string? Sort, DateOnly? Before)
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

            return IsTimed switch
            {
                true => "Timed",
                false => "Untimed",
                null => Group?.Label,
            };
        }
    }

    private bool HasQuiz => !string.IsNullOrWhiteSpace(Quiz);

    private bool? IsTimed => Mode switch
    {
        "exam" => true,
        "practice" or "adaptive" => false,
        _ => null,
    };

    public IEnumerable<ScoreRow> Apply(IEnumerable<ScoreRow> newestFirst)
    {
        var rows = newestFirst.Where(Matches);
        return Sort switch
        {
            "-started" => rows.OrderBy(row => row.Day),
            "title" => rows.OrderByDescending(row => row.Title, StringComparer.OrdinalIgnoreCase),
            "-title" => rows.OrderBy(row => row.Title, StringComparer.OrdinalIgnoreCase),
            "score" => rows.OrderByDescending(row => row.Score.Percent),
            "-score" => rows.OrderBy(row => row.Score.Percent),
            _ => rows,
        };
    }

    private bool Matches(ScoreRow row)
    {
        if (row.Day >= Before || Group?.Contains(row) == false)
        {
            return false;
        }

        // A practice session's answers are in their day's rows.
        var quiz = row.IsPractice ? PracticeSessions.Slug : row.Sitting?.Quiz;
        var isTimed = row.IsPractice ? false : row.Sitting?.IsTimed;
        return (!HasQuiz || quiz == Quiz) && (IsTimed is null || isTimed == IsTimed);
    }
}
