using Interview.Practice.Scoring;
using Interview.Web.Study.Scores;
using Interview.Web.Study.Today;

namespace Interview.Web.Site.PersonalData;

/// <summary>A row of Progress, as a learner downloads it. Its members' names are released.</summary>
/// <param name="Day">The date, as year, month, and day.</param>
/// <param name="Correct">Null for a row without first tries, as is <paramref name="Total"/>.</param>
/// <param name="Note">What the row has instead of a score, or beside it.</param>
internal sealed record ExportedScore(string Day, string Kind, string Title, int? Correct, int? Total, string Note)
{
    public static ExportedScore Of(ScoreRow row, ScoreText text)
    {
        var day = PlanLog.FormatDate(row.Day);
        var remarks = ScoreText.ListRemarks(row).ToList();
        if (row.OwnAccount.Total > 0)
        {
            remarks.Add($"Said {ScoreText.Format(row.OwnAccount)}, by your own account");
        }

        if (row.Score.Total > 0)
        {
            var note = string.Join(", ", remarks);
            return new(day, $"{row.Kind}", text.GetTitle(row), row.Score.Correct, row.Score.Total, note);
        }

        // A take's verdict alone wouldn't say whether it was a repeat.
        var result = string.Join(", ", [ScoreText.FormatResult(row), .. row.Kind == ScoreKind.Explain ? remarks : []]);
        return new(day, $"{row.Kind}", text.GetTitle(row), Correct: null, Total: null, result);
    }
}
