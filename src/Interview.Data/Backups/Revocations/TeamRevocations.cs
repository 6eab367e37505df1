using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Revocations;

/// <summary>Replays the audit entries about members, links, addresses, and interviews that a backup lacks.</summary>
/// <param name="members">The members in the old database, by team and user.</param>
/// <param name="linkHashes">The links of its candidates and assessments, by their IDs.</param>
/// <param name="addresses">Its candidates' corrected addresses, by their IDs.</param>
/// <param name="interviews">Its live interviews that were canceled, or whose panel was changed.</param>
internal sealed class TeamRevocations(
    Dictionary<(Guid Team, Guid User), MemberRow> members,
    Dictionary<Guid, string?> linkHashes,
    Dictionary<Guid, TeamRevocations.Address> addresses,
    List<(TeamRevocations.InterviewState Row, List<PanelMemberRow> Panel)> interviews)
{
    /// <summary>The first data format in which an interview has a panel, and can be canceled.</summary>
    private const int PanelDataFormat = 6;

    private static readonly List<TeamAction> ReplayedActions =
    [
        TeamAction.Joined, TeamAction.ChangedRole, TeamAction.GaveAssessments, TeamAction.RemovedMember,
        TeamAction.WithdrewCandidate,
        TeamAction.RenewedInvitation,
        TeamAction.ChangedPublicLink,
        TeamAction.AskedForDeletion,
        TeamAction.CorrectedEmail,
        TeamAction.CanceledInterview, TeamAction.ChangedPanel,

        // These entries are only copied. The deletion log repeats what they did.
        TeamAction.DeletedCandidate, TeamAction.WithdrewInvitation, TeamAction.RemovedJoinRule,
        TeamAction.WithdrewReport, TeamAction.WithdrewKey, TeamAction.RemovedWebhook,
    ];

    public static async Task<List<Revocation>> Read(InterviewDb old)
    {
        var oldMembers = await old.Members.ToDictionaryAsync(member => (member.TeamId, member.UserId));
        var oldLinkHashes = await old.Candidates.Select(row => new { row.Id, Hash = row.KeyHash })
            .Concat(old.Assessments.Select(row => new { row.Id, Hash = row.OpenKeyHash }))
            .ToDictionaryAsync(link => link.Id, link => link.Hash);
        var entries = await old.AuditEntries.Where(entry => ReplayedActions.Contains(entry.Action)).ToListAsync();
        var teams = new TeamRevocations(
            oldMembers, oldLinkHashes, await ReadAddresses(old, entries), await ReadInterviews(old, entries));

        // New owners come first, so that the former ones can leave.
        return
        [
            .. entries.OrderByDescending(entry => teams.FindMember(entry)?.Role == TeamRole.Owner)
                .ThenBy(entry => entry.At)
                .Select(entry => new Revocation(
                    $"{entry.Action} for {entry.Subject} in team {entry.TeamId}", db => teams.Apply(db, entry))),
        ];
    }

    private static bool IsAboutInterview(AuditEntryRow entry) =>
        entry.Action is TeamAction.CanceledInterview or TeamAction.ChangedPanel;

    private static async Task<Dictionary<Guid, Address>> ReadAddresses(InterviewDb old, List<AuditEntryRow> entries)
    {
        // Data formats without corrections also lack one of these columns.
        var corrected = entries.Where(entry => entry.Action == TeamAction.CorrectedEmail)
            .Select(entry => entry.Subject);
        var candidates = corrected.ToList();
        if (candidates.Count == 0)
        {
            return [];
        }

        return await old.Candidates.Where(row => candidates.Contains(row.Id) && row.Email != null)
            .Select(row => new { row.Id, Address = new Address(row.Email!, row.HasSharedEmail) })
            .ToDictionaryAsync(row => row.Id, row => row.Address);
    }

    private static async Task<List<(InterviewState, List<PanelMemberRow>)>> ReadInterviews(
        InterviewDb old, List<AuditEntryRow> entries)
    {
        var candidates = entries.Where(IsAboutInterview).Select(entry => entry.Subject).ToList();
        if (candidates.Count == 0)
        {
            return [];
        }

        // Read only the columns that every data format with panels has.
        var rows = await old.LiveInterviews.Where(row => candidates.Contains(row.CandidateId))
            .Select(row => new InterviewState(row.Id, row.CandidateId, row.CanceledAt))
            .ToListAsync();
        var panels = (await old.PanelMembers.ToListAsync()).ToLookup(member => member.InterviewId);
        return rows.ConvertAll(row => (row, panels[row.Id].ToList()));
    }

    private MemberRow? FindMember(AuditEntryRow entry) =>
        members.GetValueOrDefault((entry.TeamId, entry.Subject));

    private async Task<bool> Apply(InterviewDb db, AuditEntryRow entry)
    {
        var team = entry.TeamId;
        var isInBackup = await db.AuditEntries.AnyAsync(row => row.TeamId == team && row.Id == entry.Id);
        if (isInBackup || !await db.Teams.AnyAsync(row => row.Id == team))
        {
            return false;
        }

        // An older backup has no place for the change, so it's reported as lost.
        if (IsAboutInterview(entry) && !await db.HasDataFormat(PanelDataFormat))
        {
            return false;
        }

        var wasRepeated = await TryRepeat(db, entry);

        // The entry also keeps a removed member from rejoining through the company's sign-in.
        db.AuditEntries.Add(entry);
        return wasRepeated;
    }

    private async Task<bool> TryRepeat(InterviewDb db, AuditEntryRow entry)
    {
        var linkHash = linkHashes.GetValueOrDefault(entry.Subject);
        switch (entry.Action)
        {
            case TeamAction.Joined or TeamAction.ChangedRole or TeamAction.GaveAssessments or TeamAction.RemovedMember:
                await UpdateMember(db, entry);
                return true;
            case TeamAction.WithdrewCandidate or TeamAction.RenewedInvitation or TeamAction.AskedForDeletion:
                var candidate = db.Candidates.Where(row => row.Id == entry.Subject);
                await InvitationStore.Apply(db, candidate, entry.At, invitation => invitation.Replay(entry, linkHash));
                return true;
            case TeamAction.CorrectedEmail when addresses.TryGetValue(entry.Subject, out var address):
                await CorrectAddress(db, entry, address);
                return true;
            case TeamAction.ChangedPublicLink:
                await db.Assessments.Where(row => row.Id == entry.Subject)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.OpenKeyHash, linkHash));
                return true;
            case TeamAction.CanceledInterview or TeamAction.ChangedPanel:
                await UpdateInterviews(db, entry.Subject);
                return true;
            default:
                return false;
        }
    }

    /// <summary>Otherwise, the candidate's next link or decision would go to someone else.</summary>
    private static Task CorrectAddress(InterviewDb db, AuditEntryRow entry, Address address)
    {
        var context = new TeamContext(db, entry.Subject, entry.TeamId, TeamRole.Viewer, entry.At);
        var candidate = db.Candidates.Where(row => row.Id == entry.Subject);
        return CorrectedAddresses.Apply(
            context, [entry.Subject], () => InvitationStore.SetEmail(candidate, address.Email, address.IsShared));
    }

    private async Task UpdateInterviews(InterviewDb db, Guid candidate)
    {
        foreach (var (latest, panel) in interviews.Where(interview => interview.Row.CandidateId == candidate))
        {
            var found = await db.LiveInterviews.Where(row => row.Id == latest.Id).ExecuteUpdateAsync(
                rows => rows.SetProperty(row => row.CanceledAt, row => row.CanceledAt ?? latest.CanceledAt));
            if (found > 0)
            {
                await db.PanelMembers.Where(row => row.InterviewId == latest.Id).ExecuteDeleteAsync();
                db.PanelMembers.AddRange(panel);
            }
        }
    }

    /// <summary>Restores a user's most recent membership, or removes the user if they had none.</summary>
    private async Task UpdateMember(InterviewDb db, AuditEntryRow entry)
    {
        var team = entry.TeamId;
        var teamMembers = db.Members.Where(row => row.TeamId == team);
        if (entry.Action == TeamAction.Joined)
        {
            // The entry doesn't say which invitation was used up, so none may work again.
            await db.MemberInvitations.Where(row => row.TeamId == team).ExecuteDeleteAsync();
        }

        var latest = FindMember(entry);
        if (latest is null)
        {
            await TeamOffboarding.TryLeave(db, team, entry.Subject);
        }
        else if (await TeamOffboarding.TryChangeRole(db, team, latest.UserId, latest.Role))
        {
            await teamMembers.Where(row => row.UserId == latest.UserId)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Assessments, latest.Assessments));
        }
        else if (await db.Accounts.AnyAsync(account => account.Id == latest.UserId))
        {
            db.Members.Add(latest);
            await db.SaveChangesAsync();
        }

        if (!await teamMembers.AnyAsync(row => row.Role == TeamRole.Owner))
        {
            throw new InvalidOperationException("In the backup, they're the team's only owner.");
        }
    }

    internal sealed record Address(string Email, bool IsShared);

    internal sealed record InterviewState(Guid Id, Guid CandidateId, DateTimeOffset? CanceledAt);
}
