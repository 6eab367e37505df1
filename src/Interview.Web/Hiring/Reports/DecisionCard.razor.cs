using Interview.Data.Teams;
using Interview.Data.Teams.Interviews;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Reports;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Reports;

/// <summary>Shows what was decided about a test or an interview and why, and saves a new decision.</summary>
public sealed partial class DecisionCard
{
    private IReadOnlyList<DecisionEntry> _history = [];
    private string? _problem;

    /// <summary>The team, with the member's role.</summary>
    [Parameter, EditorRequired] public required Team Team { get; set; }

    /// <summary>The test or the interview.</summary>
    [Parameter, EditorRequired] public required DecisionSubject Subject { get; set; }

    /// <summary>Whether it's what the page's URL names. Its form and its draft then need no ID.</summary>
    [Parameter] public bool IsMain { get; set; }

    /// <summary>The URL of the candidate's report.</summary>
    [Parameter, EditorRequired] public required string Address { get; set; }

    [SupplyParameterFromForm(Name = "_handler")] private string? PostedForm { get; set; }

    [SupplyParameterFromForm(Name = "decision")] private string? PostedDecision { get; set; }

    [SupplyParameterFromForm(Name = "reason")] private string? PostedReason { get; set; }

    [SupplyParameterFromForm(Name = ShownResults.FieldName)] private string? Shown { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    [Inject] private CandidateDecisions TestDecisions { get; set; } = null!;

    [Inject] private InterviewDecisions InterviewDecisions { get; set; } = null!;

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private static IEnumerable<SelectOption> Choices =>
        Enum.GetValues<Decision>().Select(item => new SelectOption($"{item}", DecisionLabels.GetLabel(item)));

    private string FormName => IsMain ? "decide" : $"decide-{Subject.Id}";

    private string DraftName => IsMain ? "decision" : $"decision-{Subject.Id}";

    /// <summary>Every card on the page receives the posted fields, but they belong to only one.</summary>
    private bool WasPosted => PostedForm == FormName;

    private Decision SelectedDecision =>
        FormText.ParseEnum<Decision>(WasPosted ? PostedDecision : null) ?? Subject.Basis.Decision;

    private string Reason => WasPosted ? FormText.NormalizeLines(PostedReason) : "";

    private bool CanDecide => Team.Role.Allows(TeamRight.Curate) && !Subject.IsClosed;

    private bool IsUndecided => Subject.Basis.Decision == Decision.Open;

    private string UndecidedLabel => Subject.IsDue ? "To decide" : "Not decided yet";

    private bool IsFormOpen => (IsUndecided && Subject.IsDue) || WasPosted;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        var history = Subject.IsInterview
            ? await InterviewDecisions.ListForInterview(Context.GetMemberId(), Team.Id, Subject.Id)
            : await TestDecisions.ListForCandidate(Context.GetMemberId(), Team.Id, Subject.Id);
        _history = history ?? [];
    }

    private async Task Decide()
    {
        _problem = ShownResults.FindChange(Shown, [Subject.Basis], SelectedDecision);
        if (_problem is not null)
        {
            return;
        }

        var user = Context.GetMemberId();
        var outcome = Subject.IsInterview
            ? await InterviewDecisions.Decide(user, Team.Id, [Subject.Id], SelectedDecision, Reason)
            : await TestDecisions.Decide(user, Team.Id, Subject.Id, SelectedDecision, Reason);
        if (outcome != TeamOutcome.Succeeded)
        {
            _problem = TeamRefusals.DescribeForTeam(outcome);
            return;
        }

        Navigation.NavigateTo(Address);
    }
}
