using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;
using Interview.Web.Shared.Charts;
using Interview.Web.Shared.Controls;
using MudBlazor;

namespace Interview.Web.Hiring.Reports;

/// <summary>Plots the time that a candidate spent on each question.</summary>
internal static class TimePlot
{
    /// <summary>Up to this duration, the axis uses seconds, because no one says "0.2 minutes".</summary>
    private static readonly TimeSpan SecondsAxisThreshold = TimeSpan.FromMinutes(3);

    public static Plot? Build(ImmutableArray<AttemptItem> items)
    {
        if (items.MaxBy(item => item.Took) is not { Took.Ticks: > 0 } longest)
        {
            return null;
        }

        var (name, unit) = items.All(item => item.Took < SecondsAxisThreshold)
            ? ("s", TimeSpan.FromSeconds(1))
            : ("min", TimeSpan.FromMinutes(1));
        return new(
            "Time per question, in the order asked",
            "Question",
            $"Time ({name})",
            [.. items.Select(item => ($"{item.Place + 1}", item.Took / unit))],
            $"Question {longest.Place + 1} took the longest: {TimeText.FormatDuration(longest.Took)}. "
                + "The chart omits time that didn't end in a saved answer, such as skipping a question, "
                + "reloading, or switching devices.",
            ChartType.Bar);
    }
}
