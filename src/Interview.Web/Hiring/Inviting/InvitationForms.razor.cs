using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Changes the invitations in the candidates table, and shows the outcome above it.</summary>
public sealed partial class InvitationForms
{
    private const int MaxListed = 10;

    private SentInvitations? _renewed;
    private TeamOutcome? _refusal;

    [Parameter, EditorRequired] public required Team Team { get; set; }

    /// <summary>The test that the table lists, if it's only one.</summary>
    [Parameter, EditorRequired] public required Assessment? Test { get; set; }
    [Parameter, EditorRequired] public required IReadOnlyList<string> Undelivered { get; set; }
    [Parameter] public EventCallback Renewed { get; set; }
    [SupplyParameterFromQuery] private string? Problem { get; set; }
    [SupplyParameterFromForm(FormName = "renew", Name = "candidate")] private Guid? RenewedId { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [Inject] private Candidates Candidates { get; set; } = null!;
    [Inject] private InvitationSender Invitations { get; set; } = null!;

    private Guid User => Context.GetMemberId();

    private string? RefusalText => (_refusal ?? FormText.ParseEnum<TeamOutcome>(Problem)) is { } refusal
        ? $"Nothing changed. {TeamRefusals.DescribeForTeam(refusal)}"
        : null;

    private QueryString ListQuery =>
        QueryString.Create(Context.Request.Query.Where(parameter => parameter.Key is not ("edit" or "problem")));

    private string ListUrl => $"{Context.Request.Path}{ListQuery}#invited";

    private string? WithdrawUrl =>
        Test is null ? null : $"/teams/{Team.Id}/assessments/{Test.Id}/candidates/withdraw{ListQuery}";

    private async Task RenewLink()
    {
        if (Test is null || await Candidates.Find(User, Team.Id, Test.Id, RenewedId ?? Guid.Empty) is not { } candidate)
        {
            _refusal = TeamOutcome.NotFound;
            return;
        }

        var result = await Invitations.Renew(User, Team, Test, candidate, Context.Request);
        _renewed = result.Value;
        _refusal = result.Succeeded ? null : result.Outcome;
        await Renewed.InvokeAsync();
    }
}
