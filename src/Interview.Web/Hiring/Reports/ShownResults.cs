using System.Globalization;
using Interview.Data.Teams.Reports;

namespace Interview.Web.Hiring.Reports;

/// <summary>
/// A hidden field with the scores and decisions that a form showed. Either can change while the page is open.
/// </summary>
internal static class ShownResults
{
    public const string FieldName = "shown";

    public static string Serialize(IEnumerable<ShownResult> results) =>
        string.Join(' ', results.Select(result => $"{FormatScore(result)} {FormatDecision(result)}"));

    /// <summary>Returns an error message if a new decision is based on outdated results; otherwise, null.</summary>
    /// <param name="posted">The field's value. Forms from earlier releases don't have it.</param>
    public static string? FindChange(string? posted, IEnumerable<ShownResult> results, Decision decision)
    {
        if (string.IsNullOrEmpty(posted))
        {
            return null;
        }

        var shown = posted.Split(' ').ToHashSet(StringComparer.Ordinal);
        foreach (var result in results)
        {
            if (!shown.Contains(FormatScore(result)))
            {
                return $"Not saved: {result.Name}'s score has changed. Review it, and decide again.";
            }

            // Submitting the same decision twice isn't a conflict.
            if (result.Decision != decision && !shown.Contains(FormatDecision(result)))
            {
                return $"Not saved: {result.Name} has a newer decision. Review it, and decide again.";
            }
        }

        return null;
    }

    private static string FormatScore(ShownResult result) =>
        string.Create(CultureInfo.InvariantCulture, $"{result.Id:n}:{result.Score:0.##}");

    private static string FormatDecision(ShownResult result) => $"{result.Id:n}:{result.Decision}";
}
