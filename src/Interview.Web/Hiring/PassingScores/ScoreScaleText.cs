using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Playback.Formatting;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.PassingScores;

/// <summary>Display text for scores, passing scores, and groups.</summary>
internal static class ScoreScaleText
{
    /// <summary>
    /// Returns the format for estimates: whole points, or one decimal if the margin of error is below 1.
    /// </summary>
    public static string GetNumberFormat(this ScoreScale scale) => scale.Margin >= 1 ? "0" : "0.#";

    /// <summary>Formats a candidate's score as precisely as a passing score can be typed.</summary>
    public static string FormatScore(double points) => Numbers.Format(points, "0.##");

    public static string FormatPoints(this ScoreScale scale, double points) =>
        Numbers.Format(points, scale.GetNumberFormat());

    /// <summary>
    /// Formats the passing score, or returns null if there is none. A manually entered value is exact, so it isn't
    /// rounded like an estimate.
    /// </summary>
    public static string? FormatPassingScore(this ScoreScale scale) => scale switch
    {
        { PassingScore: { } points, IsTyped: true } => FormatScore(points),
        { PassingScore: { } points } => scale.FormatPoints(points),
        _ => null,
    };

    public static string GetLabel(ScoreGroup? group) => group switch
    {
        ScoreGroup.Above => "Above the passing score",
        ScoreGroup.Close => "Too close to call",
        ScoreGroup.Below => "Below the passing score",
        _ => "Not graded yet",
    };

    /// <summary>Two sentences with the sizes of the top two groups, or null if no one has a group yet.</summary>
    public static string? Summarize(IReadOnlyCollection<RankedCandidate> ranking)
    {
        var active = ranking.Where(candidate => !candidate.HasWithdrawn).ToList();
        if (!active.Exists(candidate => candidate.Group is not null))
        {
            return null;
        }

        return $"{FormatCount(ScoreGroup.Above)} above the passing score. "
            + $"{FormatCount(ScoreGroup.Close)} too close to call.";

        string FormatCount(ScoreGroup group)
        {
            var count = active.Count(candidate => candidate.Group == group);
            return count == 0 ? "No one is" : Numbers.Pluralize(count, "is", "are");
        }
    }

    /// <summary>The score adjustment for drawn questions, or null if it's under half a point.</summary>
    public static string? DescribeAdjustment(RankedCandidate candidate) => candidate.Adjustment switch
    {
        >= 0.5 => $"Drew harder questions, so we add {Numbers.FormatPoints(candidate.Adjustment)} when grouping.",
        <= -0.5 =>
            $"Drew easier questions, so we subtract {Numbers.FormatPoints(-candidate.Adjustment)} when grouping.",
        _ => null,
    };

    /// <summary>Describes how fast a candidate answered, such as <c>16 answers in 7 s</c>.</summary>
    public static string DescribePace(RankedCandidate candidate)
    {
        var took = candidate.Took;
        var duration = took.TotalMinutes < 2 ? TimeText.FormatDuration(took) : $"{(int)took.TotalMinutes} min";
        return $"{Numbers.Pluralize(candidate.Answers, "answer")} in {duration}";
    }

    /// <summary>Lists the estimated passing scores, such as <c>12, 13, and 14</c>. There are at least three.</summary>
    public static string FormatPassingScores(ScoreScale scale) =>
        $"{string.Join(", ", scale.EstimatedScores.SkipLast(1).Select(scale.FormatPoints))}, "
        + $"and {scale.FormatPoints(scale.EstimatedScores[^1])}";
}
