using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Web.Accounts.Emails;
using Interview.Web.Accounts.Forms;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Shared;
using Interview.Web.Shared.Configuration;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Members;

/// <summary>The page that manages a team's members, invitations, and join rules.</summary>
public sealed partial class MembersPage
{
    private IReadOnlyList<MemberInvitation> _invitations = [];
    private IReadOnlyList<Assessment> _assessments = [];
    private IReadOnlyList<OrphanedGrant> _orphanedGrants = [];
    private IReadOnlyList<JoinRule> _rules = [];
    private IReadOnlyList<CompanySignIn> _offers = [];
    private TeamRole _role = TeamRole.Curator;
    private string? _link;
    private string? _emailedAddress;
    private string? _inviteProblem;

    [SupplyParameterFromForm(Name = "role")]
    private string? InvitedRole { get; set; }

    [SupplyParameterFromForm(Name = "colleague")]
    private string? Colleague { get; set; }

    [Inject]
    private Assessments Assessments { get; set; } = null!;

    [Inject]
    private JoinRules JoinRules { get; set; } = null!;

    [Inject]
    private OrphanedGrants OrphanedGrants { get; set; } = null!;

    [Inject]
    private InvitationCopies Copies { get; set; } = null!;

    [Inject]
    private EmailOutbox Outbox { get; set; } = null!;

    [Inject]
    private SiteUrl Site { get; set; } = null!;

    /// <inheritdoc/>
    protected override async Task LoadData()
    {
        _invitations = await Teams.ListInvitations(User, Id) ?? [];
        _assessments = await Assessments.ListForTeam(User, Id) ?? [];
        _orphanedGrants = await OrphanedGrants.ListForTeam(User, Id) ?? [];
        _rules = await JoinRules.ListForTeam(User, Id) ?? [];
        _offers = await JoinRules.ListEligibleCompanies(User, Id) ?? [];
    }

    private async Task Invite()
    {
        _role = FormText.ParseEnum<TeamRole>(InvitedRole) ?? TeamRole.Viewer;
        if (!Outbox.HasMailServer || string.IsNullOrWhiteSpace(Colleague))
        {
            var joinKey = await Teams.Invite(User, Id, _role);
            _link = joinKey is null ? null : GetJoinUrl(joinKey);
        }
        else if (EmailAddress.Parse(Colleague) is { } address)
        {
            await SendInvitationEmail(address);
        }
        else
        {
            _inviteProblem = EmailAddress.InvalidMessage;
        }

        await LoadData();
    }

    private async Task SendInvitationEmail(string address)
    {
        var result = await Copies.InviteMember(User, Id, _role, address);
        if (result is not { } invited)
        {
            return;
        }

        _link = GetJoinUrl(invited.Key);
        _inviteProblem = EmailStatusLabels.DescribeFailure(invited.Email);
        _emailedAddress = invited.Email == EmailState.Waiting ? address : null;
        Outbox.Signal();
    }

    private string GetJoinUrl(string key) => Site.ToAbsolute(MemberEmails.GetJoinUrl(key), Context.Request);
}
