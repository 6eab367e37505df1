using Interview.Data.Teams.Assessing;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Inviting;

public sealed partial class EditInvitationForm
{
    private Candidate? _candidate;
    private string? _problem;

    [Parameter, EditorRequired] public Guid TeamId { get; set; }
    [Parameter, EditorRequired] public Guid User { get; set; }
    [Parameter, EditorRequired] public required Assessment Assessment { get; set; }
    [Parameter, EditorRequired] public required string ListUrl { get; set; }

    [SupplyParameterFromQuery] private string? Edit { get; set; }
    [SupplyParameterFromForm(FormName = "extra", Name = "candidate")] private string? PostedId { get; set; }
    [SupplyParameterFromForm(FormName = "extra", Name = "minutes")] private int? Minutes { get; set; }
    [SupplyParameterFromForm(FormName = "extra", Name = "deadline")] private string? Deadline { get; set; }
    [SupplyParameterFromForm(FormName = "extra", Name = "added")] private string? Added { get; set; }
    [Inject] private Candidates Candidates { get; set; } = null!;
    [Inject] private NavigationManager Navigation { get; set; } = null!;

    protected override async Task OnInitializedAsync() => _candidate =
        Guid.TryParse(PostedId ?? Edit, out var id) ? await Candidates.Find(User, TeamId, Assessment.Id, id) : null;

    private async Task Save(Candidate candidate)
    {
        var outcome = Added is null
            ? await Update(candidate)
            : await Candidates.Extend(User, TeamId, candidate.Id, FormText.ParseInt(Added) ?? -1);
        if (outcome == InvitationOutcome.Succeeded)
        {
            Navigation.NavigateTo(ListUrl);
            return;
        }

        _problem = InvitationRefusals.DescribeForTeam(outcome);
        if (outcome == InvitationOutcome.InvalidDeadline)
        {
            _problem += $" It closes on {TimeText.FormatDateTime(Assessment.Terms.ClosesAt)}, "
                + "which you can change in its settings.";
        }
    }

    private async Task<InvitationOutcome> Update(Candidate candidate)
    {
        var isMoved = Deadline is not null && Deadline != LocalTimeInput.ToInputValue(candidate.Deadline);
        var deadline = isMoved ? LocalTimeInput.Parse(Deadline) : null;
        if (isMoved && deadline is null)
        {
            return InvitationOutcome.InvalidDeadline;
        }

        return Minutes is null
            ? InvitationOutcome.InvalidMinutes
            : await Candidates.UpdateInvitation(User, TeamId, candidate.Id, Minutes, deadline);
    }
}
