using System.Globalization;

namespace Interview.Data.Hiring.Assessing;

/// <summary>Builds the audit details for a change to an assessment's terms.</summary>
internal static class TermsDiff
{
    /// <summary>
    /// Lists the terms that differ. Free-text fields are listed by name only because they may mention people.
    /// </summary>
    public static AuditDetails Compare(AssessmentTerms before, AssessmentTerms after)
    {
        var changes = DescribeTerms(before).Zip(DescribeTerms(after)).Where(pair => pair.First != pair.Second).ToList();
        var isReworded = (before.ContactName, before.ContactEmail, before.Welcome, before.EmailText)
            != (after.ContactName, after.ContactEmail, after.Welcome, after.EmailText);
        return new AuditDetails
        {
            Detail = isReworded ? "texts" : "",
            Before = changes.Count == 0 ? null : string.Join("; ", changes.Select(pair => pair.First)),
            After = changes.Count == 0 ? null : string.Join("; ", changes.Select(pair => pair.Second)),
        };
    }

    private static string[] DescribeTerms(AssessmentTerms terms) =>
    [
        $"“{terms.Title}”",
        $"first start {FormatTime(terms.OpensAt)}",
        $"last start {FormatTime(terms.ClosesAt)}",
        terms.DaysToStart is { } days ? $"{days} days to start" : "no deadline per invitation",
        $"{terms.Minutes} minutes",
        $"up to {terms.ExtraPercentMost}% extra time",
        $"deleted on {FormatTime(terms.KeepUntil)}",
        $"candidates see: {terms.Shows}".ToLowerInvariant(),
        $"allowed help: {terms.Help?.ToString() ?? "not said"}",
        terms.RecordsFocus ? "leaving the page is recorded" : "leaving the page isn't recorded",
        terms.RecordsPastes ? "pasting is recorded" : "pasting isn't recorded",
        terms.Reminds ? "a reminder" : "no reminder",
        terms.SkipsDemographicSurvey ? "no demographic survey" : "a demographic survey",
    ];

    public static string FormatTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
