using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Inviting;

public sealed partial class EditInvitationForm
{
    private const int DefaultAddedMinutes = 10;
    private const int InvalidMinutes = -1;

    private Candidate? _candidate;
    private DateTimeOffset? _unconfirmedDeadline;
    private IReadOnlyList<SavedInvitationChange>? _changes;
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
    [SupplyParameterFromForm(FormName = "extra", Name = EarlierDeadlineQuestion.FieldName)]
    private string? DeadlineAnswer { get; set; }
    /// <summary>A sent form is already at the list's URL, where a link with a fragment would only scroll.</summary>
    private string CloseUrl => ListUrl.Split('#')[0];

    [Inject] private Candidates Candidates { get; set; } = null!;
    [Inject] private InvitationEditor Editor { get; set; } = null!;
    [Inject] private NavigationManager Navigation { get; set; } = null!;

    protected override async Task OnInitializedAsync()
    {
        if (Guid.TryParse(PostedId ?? Edit, out var id))
        {
            _candidate = await Candidates.Find(User, TeamId, Assessment.Id, id);
        }
    }

    private async Task Save(Candidate candidate)
    {
        var refusal = await Update(candidate);
        if (_unconfirmedDeadline is not null || _changes is not null)
        {
            return;
        }

        if (refusal is null)
        {
            Navigation.NavigateTo(ListUrl);
            return;
        }

        // Only a page knows the member's time zone, so the closing time isn't part of the refusal's message.
        _problem = refusal switch
        {
            TeamRefusal.InvalidDeadline { ClosesAt: var closesAt } =>
                $"{refusal.Message} It closes on {TimeText.FormatDateTime(closesAt)}, "
                + "which you can change in its settings.",
            _ => refusal.Message,
        };
    }

    private async Task<Refusal?> Update(Candidate candidate)
    {
        if (Added is not null)
        {
            var extended = await Candidates.Extend(
                User, TeamId, candidate.Id, FormText.ParseInt(Added) ?? InvalidMinutes);
            return extended.Refusal;
        }

        var hasNewDeadline = Deadline is not null
            && Deadline != LocalTimeInput.ToInputValue(candidate.Deadline)
            && DeadlineAnswer != EarlierDeadlineQuestion.Keep;
        var deadline = hasNewDeadline ? LocalTimeInput.Parse(Deadline) : null;
        if (hasNewDeadline && deadline is null)
        {
            return new TeamRefusal.InvalidDeadline(Assessment.Terms.ClosesAt);
        }

        if (Minutes is null)
        {
            return new TeamRefusal.InvalidMinutes(Candidates.MaxExtraMinutes);
        }

        var isConfirmed = deadline is not null
            && DeadlineAnswer == EarlierDeadlineQuestion.GetConfirmation(deadline.Value);
        var result = await Editor.UpdateInvitation(User, TeamId, candidate.Id, Minutes, deadline, isConfirmed);
        _unconfirmedDeadline = result is TeamRefusal.ShortensDeadline ? deadline : null;
        _changes = result is List<SavedInvitationChange> { Count: > 0 } changes ? changes : null;
        return result.Refusal;
    }
}
