using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Web.Accounts.Emails;
using Interview.Web.Accounts.Forms;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Shared;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Members;

/// <summary>Creates a link to join the team, and emails it if an address is given.</summary>
public sealed partial class InviteMemberForm
{
    private TeamRole _role = TeamRole.Curator;
    private string? _link;
    private string? _emailedAddress;
    private string? _emailFailure;

    [Parameter, EditorRequired] public required Guid TeamId { get; set; }
    [Parameter, EditorRequired] public EventCallback Invited { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [SupplyParameterFromForm(Name = "role", FormName = "invite")] private string? Role { get; set; }
    [SupplyParameterFromForm(Name = "colleague", FormName = "invite")] private string? Colleague { get; set; }
    [Inject] private TeamStore Teams { get; set; } = null!;
    [Inject] private InvitationCopies Copies { get; set; } = null!;
    [Inject] private EmailOutbox Outbox { get; set; } = null!;
    [Inject] private SiteUrl Site { get; set; } = null!;

    private async Task<Result<NextPage>> Invite()
    {
        _role = FormText.ParseEnum<TeamRole>(Role) ?? TeamRole.Viewer;
        string? key;
        if (!Outbox.HasMailServer || string.IsNullOrWhiteSpace(Colleague))
        {
            key = await Teams.Invite(Context.GetMemberId(), TeamId, _role);
        }
        else if (EmailAddress.Parse(Colleague) is { } address)
        {
            key = await InviteByEmail(address);
        }
        else
        {
            return new Refusal.Invalid(EmailAddress.InvalidMessage);
        }

        if (key is null)
        {
            return new Refusal.NotFound();
        }

        _link = Site.ToAbsolute(MemberEmails.GetJoinUrl(key), Context.Request);
        await Invited.InvokeAsync();
        StateHasChanged();
        return NextPage.InPlace;
    }

    private async Task<string?> InviteByEmail(string address)
    {
        if (await Copies.InviteMember(Context.GetMemberId(), TeamId, _role, address) is not { } invited)
        {
            return null;
        }

        _emailFailure = EmailStatusLabels.DescribeFailure(invited.Email);
        _emailedAddress = invited.Email == EmailState.Waiting ? address : null;
        Outbox.Signal();
        return invited.Key;
    }
}
