using Interview.Data.Hiring.Reports;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring.Reports;

/// <summary>Describes what a correction would do.</summary>
internal static class CorrectionText
{
    public static string Describe(Correction correction) => correction switch
    {
        { IsLeftOut: true } => $"Excluded: {correction.Reason}",
        { Reason.Length: > 0 } => $"Re-scored: {correction.Reason}",
        _ => "Re-scored with a corrected text.",
    };

    /// <summary>Describes a correction's effect, such as <c>11 scores rise by 1 point.</c></summary>
    public static string DescribeScoreChanges(CorrectionPreview preview)
    {
        var differences = preview.Changes.Where(change => change.ChangesScore)
            .Select(change => change.Totals.After - change.Totals.Before)
            .ToList();
        if (differences.Count == 0)
        {
            return "No score changes.";
        }

        return JoinSentences(
            DescribeDifferences(differences.FindAll(difference => difference > 0), "rise"),
            DescribeDifferences(differences.FindAll(difference => difference <= 0), "fall"));
    }

    /// <summary>Describes the effect on the passing score, groups, and decisions.</summary>
    public static string DescribeConsequences(CorrectionPreview preview)
    {
        var (before, after) = preview.Scales;
        return JoinSentences(
            DescribeHighestScore(before.Highest, after.Highest),
            DescribePassingScore(before.PassingScore, after.PassingScore),
            DescribeGroupChanges(preview, after.PassingScore),
            DescribeReopenedDecisions(preview));
    }

    private static string? DescribeDifferences(List<double> differences, string verb)
    {
        if (differences.Count == 0)
        {
            return null;
        }

        var min = Numbers.FormatPoints(differences.Min(Math.Abs), "0.##");
        var max = Numbers.FormatPoints(differences.Max(Math.Abs), "0.##");
        var amount = min == max ? max : $"up to {max}";
        return $"{Numbers.Pluralize(differences.Count, $"score {verb}s", $"scores {verb}")} by {amount}.";
    }

    private static string? DescribeHighestScore(double before, double after) =>
        before.Equals(after) ? null : $"The highest score becomes {Numbers.Format(after)}.";

    private static string? DescribePassingScore(double? before, double? after)
    {
        if (before is not { } oldScore || after is not { } newScore)
        {
            return null;
        }

        return oldScore.Equals(newScore)
            ? "The passing score stays."
            : $"The passing score moves from {Numbers.Format(oldScore, "0.##")} to {Numbers.Format(newScore, "0.##")}.";
    }

    private static string? DescribeGroupChanges(CorrectionPreview preview, double? passingScore)
    {
        var count = preview.Changes.Count(change => change.ChangesGroup);
        if (count > 0)
        {
            return $"{Numbers.Pluralize(count, "candidate changes", "candidates change")} groups.";
        }

        return passingScore is null ? null : "No one changes groups.";
    }

    private static string? DescribeReopenedDecisions(CorrectionPreview preview)
    {
        var count = preview.Changes.Count(change => change.ReopensDecision);
        return count == 0 ? null : $"{Numbers.Pluralize(count, "decision")} will be reopened.";
    }

    private static string JoinSentences(params string?[] sentences) => string.Join(' ', sentences.OfType<string>());
}
