using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Changes the invitations in the candidates table, and shows the outcome above it.</summary>
public sealed partial class InvitationForms
{
    private const int MaxListed = 10;

    private SentInvitations? _renewed;

    [Parameter, EditorRequired] public required Team Team { get; set; }

    /// <summary>The test that the table lists, if it's only one.</summary>
    [Parameter, EditorRequired] public required Assessment? Test { get; set; }
    [Parameter, EditorRequired] public required IReadOnlyList<string> Undelivered { get; set; }
    [Parameter] public EventCallback Renewed { get; set; }
    [SupplyParameterFromForm(Name = "candidate")] private string? PostedCandidate { get; set; }

    /// <summary>The invitation's test, because the table can list the invitations of several.</summary>
    [SupplyParameterFromForm(FormName = "renew", Name = "test")] private string? PostedTest { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [Inject] private Candidates Candidates { get; set; } = null!;
    [Inject] private InvitationSender Invitations { get; set; } = null!;
    [Inject] private Assessments Assessments { get; set; } = null!;

    private Guid User => Context.GetMemberId();

    private Guid CandidateId => Guid.TryParse(PostedCandidate, out var id) ? id : Guid.Empty;

    private QueryString ListQuery =>
        QueryString.Create(Context.Request.Query.Where(parameter => parameter.Key != "edit"));

    private string ListUrl => $"{Context.Request.Path}{ListQuery}#invited";

    private async Task<Result<NextPage>> Withdraw()
    {
        var result = await Candidates.Withdraw(User, Team.Id, CandidateId);
        return result.ThenShow(ListUrl);
    }

    private async Task<Result<NextPage>> RenewLink()
    {
        var test = Guid.TryParse(PostedTest, out var id) ? await Assessments.Find(User, Team.Id, id) : Test;
        if (test is null || await Candidates.Find(User, Team.Id, test.Id, CandidateId) is not { } candidate)
        {
            return new Refusal.NotFound();
        }

        var result = await Invitations.Renew(User, Team, test, candidate, Context.Request);
        _renewed = result is SentInvitations sent ? sent : null;
        await Renewed.InvokeAsync();
        StateHasChanged();
        return result.Map(_ => NextPage.InPlace);
    }
}
