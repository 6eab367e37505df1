using System.Globalization;
using Interview.Data.Teams.Reports;

namespace Interview.Web.Hiring.Reports;

/// <summary>
/// A hidden field with the scores that a decision form showed. A reopened attempt, a grade, or rescoring can change a
/// score while the page is open.
/// </summary>
internal static class ShownScores
{
    public const string FieldName = "scores";

    public static string Serialize(IEnumerable<RankedCandidate> candidates) =>
        string.Join(' ', candidates.Select(Serialize));

    /// <summary>Returns an error message if a candidate's score differs from the posted one; otherwise, null.</summary>
    /// <param name="posted">The field's value. Forms from earlier releases don't have it.</param>
    public static string? FindChange(string? posted, IEnumerable<RankedCandidate> candidates)
    {
        if (string.IsNullOrEmpty(posted))
        {
            return null;
        }

        var shown = posted.Split(' ').ToHashSet(StringComparer.Ordinal);
        var changed = candidates.FirstOrDefault(candidate => !shown.Contains(Serialize(candidate)));
        return changed is null
            ? null
            : $"Not saved: {changed.GetDisplayName()}'s score has changed. Review it, and then decide again.";
    }

    private static string Serialize(RankedCandidate candidate) =>
        string.Create(CultureInfo.InvariantCulture, $"{candidate.Number}:{candidate.Points:0.##}");
}
