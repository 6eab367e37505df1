using Interview.Mocks.Designs;
using Interview.Mocks.Reports;
using Interview.Mocks.Verdicts;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Interviews.Verdicts;

/// <summary>The top of a solo round's report.</summary>
public sealed partial class VerdictHeader
{
    /// <summary>The round's report.</summary>
    [Parameter, EditorRequired] public required MockReport Report { get; set; }

    [SupplyParameterFromQuery(Name = RoundReviewEndpoints.Stale)] private string? Stale { get; set; }
    [CascadingParameter] private MockReportContext Page { get; set; } = null!;

    private RoundVerdict Verdict => Report.Verdict!;

    private bool IsStale => Stale is not null && Page.IsOwn;

    private string TimeTaken => TimeText.FormatDuration(Report.Taken);

    private string Headline => Verdict.Review switch
    {
        { Tests.IsEmpty: true } => "Nothing was tested",
        { Tested.Count: 0 } => "Nothing new was tested",
        var review => $"{ReportVerdict.FormatScore(review.Tested)} tests passed",
    };

    private string Basis => Report.Round.IsLegacy
        ? "This mock is from an earlier version, which counted points by matching phrases."
        : "I can't judge your own words, so I don't say whether you'd be hired.";

    private IEnumerable<string> ListFindings()
    {
        if (RecordedRun.HasFailed(Report.Round))
        {
            yield return "The drawing failed its last run.";
        }

        if (Verdict.IsReviewed && !Page.IsAssistantLed && Verdict.Review.SelfAssessed is { Count: > 0 } points)
        {
            yield return $"Self-assessed: {ReportVerdict.FormatScore(points)} points.";
        }

        foreach (var overrun in Verdict.Overruns)
        {
            yield return overrun;
        }
    }
}
