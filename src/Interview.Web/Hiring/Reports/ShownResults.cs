using System.Globalization;
using Interview.Data.Teams.Reports;

namespace Interview.Web.Hiring.Reports;

/// <summary>
/// A hidden field with the scores and decisions that a form showed. Either can change while the page is open.
/// </summary>
internal static class ShownResults
{
    public const string FieldName = "shown";

    public static string Serialize(IEnumerable<RankedCandidate> candidates) =>
        string.Join(' ', candidates.Select(candidate => $"{FormatScore(candidate)} {FormatDecision(candidate)}"));

    /// <summary>Returns an error message if a new decision is based on outdated results; otherwise, null.</summary>
    /// <param name="posted">The field's value. Forms from earlier releases don't have it.</param>
    public static string? FindChange(string? posted, IEnumerable<RankedCandidate> candidates, Decision decision)
    {
        if (string.IsNullOrEmpty(posted))
        {
            return null;
        }

        var shown = posted.Split(' ').ToHashSet(StringComparer.Ordinal);
        foreach (var candidate in candidates)
        {
            if (!shown.Contains(FormatScore(candidate)))
            {
                return $"Not saved: {candidate.GetDisplayName()}'s score has changed. Review it, and decide again.";
            }

            // Submitting the same decision twice isn't a conflict.
            if (candidate.Decision != decision && !shown.Contains(FormatDecision(candidate)))
            {
                return $"Not saved: {candidate.GetDisplayName()} has a newer decision. Review it, and decide again.";
            }
        }

        return null;
    }

    private static string FormatScore(RankedCandidate candidate) =>
        string.Create(CultureInfo.InvariantCulture, $"{candidate.Number}:{candidate.Points:0.##}");

    /// <summary>A member who still has to grade the candidate must not find the decision in the page.</summary>
    private static string FormatDecision(RankedCandidate candidate) =>
        $"{candidate.Number}:{(candidate.IsForReader ? Decision.Open : candidate.Decision)}";
}
