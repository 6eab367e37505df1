using System.Collections.Immutable;
using Interview.Data.Sessions;
using Interview.Playback.Formatting;
using Interview.Web.Shared.Charts;

namespace Interview.Web.Study.History;

/// <summary>Display text for a learner's runs.</summary>
internal static class RunHistoryText
{
    /// <summary>Two points aren't enough to show a trend.</summary>
    private const int MinRunsForTrend = 3;

    /// <summary>The least number of days between the oldest and the newest run of a trend.</summary>
    private const int MinDaysForTrend = 1;

    /// <summary>What the list shows, such as <c>3 timed sessions of “Consensus”</c>.</summary>
    /// <param name="count">How many runs it has.</param>
    /// <param name="mode">The only mode that is shown; null for all.</param>
    /// <param name="quiz">The title of the only quiz that is shown; null for all.</param>
    public static string FormatHeading(int count, QuizMode? mode, string? quiz)
    {
        var noun = mode switch
        {
            QuizMode.Exam => "timed session",
            QuizMode.Practice => "practice session",
            _ => "session",
        };
        var heading = count switch
        {
            0 => $"No {noun}s",
            1 => $"1 {noun}",
            _ => $"{count} {noun}s",
        };
        return quiz is null ? heading : $"{heading} of “{quiz}”";
    }

    /// <summary>Formats a quiz session's score, or its progress if it's unfinished.</summary>
    public static string FormatScore(HistoryEntry run) => run.Score is { } score
        ? $"{score} of {run.Questions}"
        : $"In progress, {FormatProgress(run)}";

    /// <summary>Formats a run's progress.</summary>
    public static string FormatProgress(HistoryEntry run) => $"{run.Answered} of {run.Questions} answered";

    /// <summary>Gets a mode's display name.</summary>
    public static string GetModeLabel(QuizMode mode) => mode == QuizMode.Exam ? "Timed" : "Practice";

    /// <summary>Plots each run's percentage score in order. Returns null if there's no trend to show.</summary>
    /// <param name="runs">Whole runs, the newest first.</param>
    public static Plot? BuildTrendPlot(IReadOnlyList<HistoryEntry> runs, DateTimeOffset now)
    {
        var daysAgo = runs.Select(run => Math.Round((now - run.StartedAt).TotalDays, 1)).Reverse().ToImmutableArray();
        if (daysAgo.Length < MinRunsForTrend || daysAgo[0] - daysAgo[^1] < MinDaysForTrend)
        {
            return null;
        }

        var percents = runs.Select(run => Math.Round(100 * GetShare(run))).Reverse();
        return new Plot(
            "Your scores over time",
            "Days ago",
            "Score (%)",
            [.. daysAgo.Select(days => $"{(int)days}").Zip(percents)],
            $"{runs.Count} full runs: {FormatPercent(runs[^1])} in the first, "
                + $"{FormatPercent(runs[0])} in the latest, "
                + $"{FormatPercent(runs.MaxBy(GetShare)!)} in the best.");
    }

    private static double GetShare(HistoryEntry run) => (double)run.Score!.Value / run.Questions;

    private static string FormatPercent(HistoryEntry run) => Numbers.FormatPercent(GetShare(run));
}
