using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;
using Interview.Web.Components.Kit;
using Interview.Web.Components.Kit.Charts;

namespace Interview.Web.Features.Teams.Reports;

/// <summary>Where the time of an attempt went.</summary>
internal static class TimePlot
{
    public static BarPlot Of(ImmutableArray<PaperItem> items) => new(
        "Time per question, in the order of the assessment",
        "Question",
        Axis.With0("Time", "min", items.Select(item => (double?)item.Took.TotalMinutes)),
        [
            .. items.Select(item =>
                new Bar($"Question {item.Place + 1}", item.Took.TotalMinutes, Times.Duration(item.Took))),
        ]);
}
