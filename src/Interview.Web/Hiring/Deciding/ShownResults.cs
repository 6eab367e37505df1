using System.Globalization;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;

namespace Interview.Web.Hiring.Deciding;

/// <summary>The scores and decisions that a member saw. Either can change before they decide.</summary>
internal static class ShownResults
{
    public static string Serialize(IEnumerable<HiringStage> stages) =>
        string.Join(' ', stages.Select(stage => $"{FormatScore(stage)} {FormatDecision(stage)}"));

    /// <summary>Returns an error message if a new decision is based on outdated results; otherwise, null.</summary>
    /// <param name="serialized">What was shown, from <see cref="Serialize"/>.</param>
    public static string? FindChange(string serialized, IEnumerable<HiringStage> stages, Decision decision)
    {
        var shown = serialized.Split(' ').ToHashSet(StringComparer.Ordinal);
        foreach (var stage in stages)
        {
            if (!shown.Contains(FormatScore(stage)))
            {
                return $"Not saved: {stage.Name}'s score has changed. Review it, and decide again.";
            }

            // Submitting the same decision twice isn't a conflict.
            if (stage.Decision != decision && !shown.Contains(FormatDecision(stage)))
            {
                return $"Not saved: {stage.Name} has a newer decision. Review it, and decide again.";
            }
        }

        return null;
    }

    private static string FormatScore(HiringStage stage)
    {
        // Any new or amended scorecard counts as a change.
        var score = stage is InterviewStage live
            ? live.Interview.Scorecards.Sum(card => card.Version)
            : (stage as TestStage)?.Result.Points ?? 0;
        return string.Create(CultureInfo.InvariantCulture, $"{stage.Id:n}:{score:0.##}");
    }

    private static string FormatDecision(HiringStage stage) => $"{stage.Id:n}:{stage.Decision ?? Decision.Open}";
}
