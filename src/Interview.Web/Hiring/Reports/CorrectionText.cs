using Interview.Data.Teams.Reports;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring.Reports;

/// <summary>Describes what a correction would do.</summary>
internal static class CorrectionText
{
    /// <summary>Describes a correction's effect, such as <c>11 scores rise by 1 point.</c></summary>
    public static string DescribeScoreChanges(CorrectionPreview preview)
    {
        var steps = preview.Changes.Where(change => change.ChangesScore)
            .Select(change => change.Totals.After - change.Totals.Before).ToLookup(step => step > 0);
        if (steps.Count == 0)
        {
            return "No score changes.";
        }

        return string.Join(' ', steps.OrderBy(way => !way.Key).Select(way =>
        {
            var min = PluralText.FormatPoints(way.Min(Math.Abs), "0.##");
            var max = PluralText.FormatPoints(way.Max(Math.Abs), "0.##");
            var verb = way.Key ? "rise" : "fall";
            return $"{PluralText.Format(way.Count(), $"score {verb}s", $"scores {verb}")} by "
                + $"{(min == max ? "" : "up to ")}{max}.";
        }));
    }

    /// <summary>Describes the effect on the passing score, groups, and decisions.</summary>
    public static string DescribeConsequences(CorrectionPreview preview)
    {
        var (before, after) = preview.Scales;
        var moves = preview.Changes.Count(change => change.ChangesGroup);
        var decisions = preview.Changes.Count(change => change.ReopensDecision);
        string[] sentences =
        [
            before.Highest.Equals(after.Highest) ? "" : $"The highest score becomes {Numbers.Format(after.Highest)}.",
            (before.Line, after.Line) switch
            {
                ({ } was, { } will) when !was.Equals(will) =>
                    $"The passing score moves from {Numbers.Format(was, "0.##")} to {Numbers.Format(will, "0.##")}.",
                ({ }, { }) => "The passing score stays.",
                _ => "",
            },
            moves > 0 ? $"{PluralText.Format(moves, "candidate changes", "candidates change")} groups."
                : after.Line is null ? "" : "No one changes groups.",
            decisions > 0 ? $"{PluralText.Format(decisions, "decision", "decisions")} will be reopened." : "",
        ];
        return string.Join(' ', sentences.Where(sentence => sentence.Length > 0));
    }
}
