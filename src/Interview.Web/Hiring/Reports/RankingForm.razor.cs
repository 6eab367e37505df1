using System.Collections.Immutable;
using Interview.Data.Teams;
using Interview.Data.Teams.Leaks;
using Interview.Data.Teams.Reports;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Reports;

/// <summary>A page of the ranking, where a member selects candidates and decides on them together.</summary>
public sealed partial class RankingForm
{
    private const string DefaultReason = "Based on the test results.";

    private ImmutableArray<RankingRow> _rows;
    private PagedRanking _page = null!;
    private IReadOnlySet<Guid>? _flagged;
    private string? _error;

    /// <summary>The assessment's results.</summary>
    [Parameter, EditorRequired]
    public required AssessmentOverview Overview { get; set; }

    /// <summary>The filter and sort order.</summary>
    [Parameter, EditorRequired]
    public required RankingQuery Query { get; set; }

    /// <summary>The page number from the URL.</summary>
    [Parameter]
    public string? Page { get; set; }

    /// <summary>Whether the member can make decisions.</summary>
    [Parameter]
    public bool CanDecide { get; set; }

    [SupplyParameterFromForm(FormName = "decide", Name = "selected")]
    private Guid[]? Selected { get; set; }

    [SupplyParameterFromForm(FormName = "decide", Name = "decision")]
    private string? PostedDecision { get; set; }

    [SupplyParameterFromForm(FormName = "decide", Name = "reason")]
    private string? Reason { get; set; }

    [SupplyParameterFromForm(FormName = "decide", Name = ShownResults.FieldName)]
    private string? Shown { get; set; }

    [Inject]
    private CandidateDecisions Decisions { get; set; } = null!;

    [Inject]
    private ModelAnswerMatches Matches { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private Guid[] SelectedIds => Selected ?? [];

    private IEnumerable<RankedCandidate> ShownCandidates => _page.Rows.Select(row => row.Candidate);

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        var byEmail = Overview.Ranking.ToLookup(candidate => candidate.Email, StringComparer.OrdinalIgnoreCase);
        _rows = [.. Overview.Ranking.Select(candidate => CreateRow(candidate, byEmail))];
        _page = PagedRanking.Of(Query.Apply(_rows), Page);
        _flagged = await Matches.ListFlagged(
            User, TeamId, AssessmentId, _page.Rows.Select(row => row.Candidate.Id), Context.RequestAborted);
    }

    private static RankingRow CreateRow(RankedCandidate candidate, ILookup<string?, RankedCandidate> byEmail)
    {
        var step = CandidateNextStep.Choose(candidate);
        var attempts = string.IsNullOrEmpty(candidate.Email) ? 1 : byEmail[candidate.Email].Count();
        if (attempts > 1)
        {
            step = step with { Label = $"{step.Label} ({attempts} attempts)" };
        }

        return new RankingRow(candidate, step);
    }

    private async Task Decide()
    {
        if (Selected is not { Length: > 0 } || FormText.ParseEnum<Decision>(PostedDecision) is not { } decision)
        {
            _error = "Select at least one candidate, and choose Advance or Decline.";
            return;
        }

        var selectedCandidates = Overview.Ranking.IntersectBy(Selected, candidate => candidate.Id);
        if (ShownResults.FindChange(Shown, selectedCandidates, decision) is { } conflictMessage)
        {
            _error = conflictMessage;
            return;
        }

        var reason = FormText.NormalizeLines(Reason);
        var outcome = await Decisions.DecideMany(User, TeamId, AssessmentId, Selected, decision, reason);
        if (outcome != TeamOutcome.Succeeded)
        {
            _error = TeamRefusals.DescribeForSelection(outcome);
            return;
        }

        Navigation.NavigateTo(PagedRanking.GetPageUrl(Query.Address, _page.Number));
    }
}
