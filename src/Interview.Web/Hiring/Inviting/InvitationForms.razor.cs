using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Changes the invitations in the candidates table, and shows the outcome above it.</summary>
public sealed partial class InvitationForms
{
    private const int MaxListed = 10;

    private SentInvitations? _renewed;
    private Refusal? _refusal;

    [Parameter, EditorRequired] public required Team Team { get; set; }

    /// <summary>The test that the table lists, if it's only one.</summary>
    [Parameter, EditorRequired] public required Assessment? Test { get; set; }
    [Parameter, EditorRequired] public required IReadOnlyList<string> Undelivered { get; set; }
    [Parameter] public EventCallback Renewed { get; set; }
    [SupplyParameterFromForm(FormName = "renew", Name = "candidate")] private Guid? RenewedId { get; set; }
    [SupplyParameterFromForm(FormName = "withdraw", Name = "candidate")] private Guid? WithdrawnId { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [Inject] private Candidates Candidates { get; set; } = null!;
    [Inject] private InvitationSender Invitations { get; set; } = null!;
    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private Guid User => Context.GetMemberId();

    private string? RefusalText => _refusal is null ? null : $"Nothing changed. {_refusal.Message}";

    private QueryString ListQuery =>
        QueryString.Create(Context.Request.Query.Where(parameter => parameter.Key != "edit"));

    private string ListUrl => $"{Context.Request.Path}{ListQuery}#invited";

    private async Task Withdraw()
    {
        var result = await Candidates.Withdraw(User, Team.Id, WithdrawnId ?? Guid.Empty);
        _refusal = result.Refusal;
        if (result is Done)
        {
            Navigation.NavigateTo(ListUrl);
        }
    }

    private async Task RenewLink()
    {
        if (Test is null || await Candidates.Find(User, Team.Id, Test.Id, RenewedId ?? Guid.Empty) is not { } candidate)
        {
            _refusal = new Refusal.NotFound();
            return;
        }

        var result = await Invitations.Renew(User, Team, Test, candidate, Context.Request);
        _renewed = result is SentInvitations sent ? sent : null;
        _refusal = result.Refusal;
        await Renewed.InvokeAsync();
    }
}
