using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Inviting;

public sealed partial class EditInvitationForm
{
    private const string DefaultAddedMinutes = "10";
    private const int InvalidMinutes = -1;

    private Candidate? _candidate;
    private IReadOnlyList<SavedInvitationChange>? _changes;

    [Parameter, EditorRequired] public Guid TeamId { get; set; }
    [Parameter, EditorRequired] public Guid User { get; set; }
    [Parameter, EditorRequired] public required Assessment Assessment { get; set; }
    [Parameter, EditorRequired] public required string ListUrl { get; set; }

    [SupplyParameterFromQuery] private string? Edit { get; set; }
    [SupplyParameterFromForm(FormName = "extra", Name = "candidate")] private string? PostedId { get; set; }
    [SupplyParameterFromForm(FormName = "extra", Name = "minutes")] private string? Minutes { get; set; }
    [SupplyParameterFromForm(FormName = "extra", Name = "deadline")] private string? Deadline { get; set; }
    [SupplyParameterFromForm(FormName = "extra", Name = "added")] private string? Added { get; set; }
    [SupplyParameterFromForm(FormName = "extra", Name = EarlierDeadlineQuestion.FieldName)]
    private string? DeadlineAnswer { get; set; }

    private DateTimeOffset? NewDeadline => LocalTimeInput.Parse(Deadline);

    /// <summary>A sent form is already at the list's URL, where a link with a fragment would only scroll.</summary>
    private string CloseUrl => ListUrl.Split('#')[0];

    [Inject] private Candidates Candidates { get; set; } = null!;
    [Inject] private InvitationEditor Editor { get; set; } = null!;
    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    protected override async Task OnInitializedAsync()
    {
        if (Guid.TryParse(PostedId ?? Edit, out var id))
        {
            _candidate = await Candidates.Find(User, TeamId, Assessment.Id, id);
        }
    }

    private static (string, string?)[] ListStoredValues(Candidate candidate) =>
        [("deadline", LocalTimeInput.ToInputValue(candidate.Deadline)), ("minutes", $"{candidate.ExtraMinutes}")];

    /// <summary>Only a page knows the member's time zone, so the closing time isn't in the refusal's message.</summary>
    private static string Describe(Refusal refusal) => refusal switch
    {
        TeamRefusal.InvalidDeadline { ClosesAt: var closesAt } =>
            $"{refusal.Message} It closes on {TimeText.FormatDateTime(closesAt)}, "
            + "which you can change in its settings.",
        _ => refusal.Message,
    };

    private async Task<Result<NextPage>> Save(Candidate candidate)
    {
        if (Added is not null)
        {
            var extended = await Candidates.Extend(
                User, TeamId, candidate.Id, FormText.ParseInt(Added) ?? InvalidMinutes);
            return extended.ThenShow(ListUrl);
        }

        var result = await UpdateInvitation(candidate);
        if (result is not List<SavedInvitationChange> { Count: > 0 } changes)
        {
            return result.ThenShow(ListUrl);
        }

        _changes = changes;
        StateHasChanged();
        return NextPage.InPlace;
    }

    private async Task<Result<List<SavedInvitationChange>>> UpdateInvitation(Candidate candidate)
    {
        var hasNewDeadline = Deadline is not null
            && ShownValues.IsTouched(Context.Request, "deadline")
            && Deadline != LocalTimeInput.ToInputValue(candidate.Deadline)
            && DeadlineAnswer != EarlierDeadlineQuestion.Keep;
        var deadline = hasNewDeadline ? NewDeadline : null;
        if (hasNewDeadline && deadline is null)
        {
            return new TeamRefusal.InvalidDeadline(Assessment.Terms.ClosesAt);
        }

        int? minutes = ShownValues.IsTouched(Context.Request, "minutes")
            ? FormText.ParseInt(Minutes) ?? InvalidMinutes
            : null;
        var isConfirmed = deadline is not null
            && DeadlineAnswer == EarlierDeadlineQuestion.GetConfirmation(deadline.Value);
        return await Editor.UpdateInvitation(User, TeamId, candidate.Id, minutes, deadline, isConfirmed);
    }
}
