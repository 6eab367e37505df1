using Interview.Data.Teams;
using Interview.Data.Teams.Reports;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Reports;

/// <summary>Shows what was decided about a candidate and why, and saves a new decision.</summary>
public sealed partial class DecisionCard
{
    private string? _problem;

    /// <summary>The team's ID.</summary>
    [Parameter, EditorRequired] public required Guid TeamId { get; set; }

    /// <summary>The candidate, with the results that the form is based on.</summary>
    [Parameter, EditorRequired] public required RankedCandidate Candidate { get; set; }

    /// <summary>The decisions so far, newest first.</summary>
    [Parameter, EditorRequired] public required IReadOnlyList<DecisionEntry> Decisions { get; set; }

    /// <summary>Whether the member can make a decision.</summary>
    [Parameter] public bool CanDecide { get; set; }

    /// <summary>What follows the decisions.</summary>
    [Parameter] public RenderFragment? ChildContent { get; set; }

    /// <summary>The URL of the candidate's report.</summary>
    [Parameter, EditorRequired] public required string Address { get; set; }

    [SupplyParameterFromForm(Name = "decision")] private string? Sent { get; set; }

    [SupplyParameterFromForm(Name = "reason")] private string? Reason { get; set; }

    [SupplyParameterFromForm(Name = ShownResults.FieldName)] private string? Shown { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    [Inject] private CandidateDecisions DecisionService { get; set; } = null!;

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private static IEnumerable<SelectOption> Choices =>
        Enum.GetValues<Decision>().Select(item => new SelectOption($"{item}", DecisionLabels.GetLabel(item)));

    private Decision SelectedDecision => FormText.ParseEnum<Decision>(Sent) ?? Candidate.Decision;

    private bool AwaitsOwnDecision => CanDecide && Candidate.Decision == Decision.Open;

    private bool ShowsLabel => Decisions.Count == 0 && !AwaitsOwnDecision;

    private async Task Decide()
    {
        _problem = ShownResults.FindChange(Shown, [Candidate], SelectedDecision);
        if (_problem is not null)
        {
            return;
        }

        var reason = FormText.NormalizeLines(Reason);
        var user = Context.GetMemberId();
        var outcome = await DecisionService.Decide(user, TeamId, Candidate.Id, SelectedDecision, reason);
        if (outcome != TeamOutcome.Succeeded)
        {
            _problem = TeamRefusals.DescribeForTeam(outcome);
            return;
        }

        Navigation.NavigateTo(Address);
    }
}
