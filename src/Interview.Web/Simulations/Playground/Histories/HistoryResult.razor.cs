using Interview.Playback.Playground.Histories;
using Interview.Simulation.Histories;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Simulations.Playground.Histories;

/// <summary>The results of checking a history.</summary>
public sealed partial class HistoryResult
{
    private const int MaxExplained = 3;

    private HistoryExcerpt _excerpt = null!;

    /// <summary>The history and its verdicts.</summary>
    [Parameter, EditorRequired] public required HistoryReport Report { get; set; }

    /// <summary>The permalink to this result, if any.</summary>
    [Parameter] public string? Link { get; set; }

    /// <summary>The number of the first operation to show; null for the part with the contradiction.</summary>
    [Parameter] public int? From { get; set; }

    private IEnumerable<ObjectVerdict> ExplainedObjects =>
        Report.Objects.Where(verdict => verdict.Result.Core is not null).Take(MaxExplained);

    private int IllegalCount => Report.Objects.Count(verdict => verdict.Result.Outcome == Outcome.Illegal);

    /// <inheritdoc/>
    protected override void OnParametersSet() => _excerpt = new HistoryExcerpt(Report, From);

    private static string DescribeIfInconclusive(ObjectVerdict verdict) =>
        verdict.Result.Outcome == Outcome.Unknown ? HistoryVerdictText.DescribeInconclusive(verdict.Result) : "";

    private static int GetTableOrder(ObjectVerdict verdict) => verdict.Result.Outcome switch
    {
        Outcome.Illegal => 0,
        Outcome.Unknown => 1,
        _ => 2,
    };

    /// <summary>The objects to list. If there are many, those with violations come first.</summary>
    private IEnumerable<ObjectVerdict> ListTableObjects()
    {
        if (Report.Objects.Length <= HistoryVerdictText.MaxListed)
        {
            return Report.Objects;
        }

        return Report.Objects.OrderBy(GetTableOrder).Take(HistoryVerdictText.MaxListed);
    }
}
