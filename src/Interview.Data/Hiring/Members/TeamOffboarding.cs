using Interview.Data.Accounts;
using Interview.Data.Deletions;
using Interview.Data.Drafts;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Interview.Data.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Members;

/// <summary>
/// The only place that decides what is revoked when someone loses a role, leaves a team, or deletes their
/// account.
/// </summary>
/// <remarks>
/// <list type="bullet">
/// <item>Page, form, and download access ends immediately: <see cref="TeamAuthorizer"/> checks each time.</item>
/// <item>Losing the right to manage revokes their invitations to new members.</item>
/// <item>A role change clears a viewer's assigned assessments, so a new viewer sees none.</item>
/// <item>Leaving deletes their trial runs and their drafts on the team's pages.</item>
/// <item>Keys and similar access stay, as others rely on them. <see cref="OrphanedGrants"/> lets owners decide.</item>
/// <item>Their grades, notes, and decisions are kept, as are candidates' links.</item>
/// </list>
/// </remarks>
internal static class TeamOffboarding
{
    private static readonly List<TeamRole> ManagerRoles = ListRolesWith(TeamRight.Manage);

    /// <summary>Queries the member invitations whose creators are still allowed to invite.</summary>
    public static IQueryable<MemberInvitationRow> QueryAuthorizedInvitations(InterviewDb db) =>
        db.MemberInvitations.Where(invitation => db.AuditEntries.Any(creation =>
            creation.TeamId == invitation.TeamId
            && creation.Action == TeamAction.InvitedMember
            && creation.Subject == invitation.Id
            && db.Accounts.Any(creator => creator.Id == creation.By && creator.BlockedAt == null)
            && db.Members.Any(member => member.TeamId == creation.TeamId
                && member.UserId == creation.By
                && ManagerRoles.Contains(member.Role))));

    /// <summary>Changes a member's role. Returns false if the user isn't a member.</summary>
    public static async Task<bool> TryChangeRole(InterviewDb db, Guid teamId, Guid member, TeamRole role)
    {
        var updated = await QueryMember(db, teamId, member).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.Assessments, row => row.Role == role ? row.Assessments : ViewerAccess.EmptyJson)
            .SetProperty(row => row.Role, role));
        if (updated == 0)
        {
            return false;
        }

        await DeleteUnauthorizedInvitations(db, teamId);
        return true;
    }

    /// <summary>Removes a member from a team. Returns false if the user isn't a member.</summary>
    public static async Task<bool> TryLeave(InterviewDb db, Guid teamId, Guid member)
    {
        var deleted = await QueryMember(db, teamId, member).ExecuteDeleteAsync();
        if (deleted == 0)
        {
            return false;
        }

        await DeleteUnauthorizedInvitations(db, teamId);
        await TrialRuns.Delete(db, teamId, member);
        await FormDrafts.DeleteForSubject(
            db, db.Users.Where(row => row.Id == member).Select(row => row.Id), teamId);
        return true;
    }

    /// <summary>
    /// Removes a user from all teams. If one loses its last owner, its highest-ranking member is promoted. If
    /// it loses its last member, it's deleted, because no one could reach its candidate data.
    /// </summary>
    public static async Task LeaveAll(InterviewDb db, Guid member, DateTimeOffset now)
    {
        var teams = await db.Members
            .Where(row => row.UserId == member).Select(row => row.TeamId).ToListAsync();
        foreach (var teamId in teams)
        {
            await TeamContext.Lock(db, teamId);
            await TryLeave(db, teamId, member);
            var others = await db.Members.Where(row => row.TeamId == teamId).ToListAsync();
            if (others.Count == 0)
            {
                await DeleteTeam(db, teamId);
                await DeletionLog.Add(db, DeletionKind.Team, teamId, now);
            }
            else if (!others.Exists(row => row.Role == TeamRole.Owner))
            {
                var newOwner = others.OrderByDescending(row => row.Role).ThenBy(row => row.JoinedAt).First().UserId;
                await TryChangeRole(db, teamId, newOwner, TeamRole.Owner);
            }
        }
    }

    /// <summary>Deletes a team with its candidates, questions, and all other data.</summary>
    public static async Task DeleteTeam(InterviewDb db, Guid teamId)
    {
        var assessments = db.Assessments.Where(row => row.TeamId == teamId);
        var assessmentIds = await assessments.Select(row => row.Id).ToListAsync();
        foreach (var quiz in assessmentIds.Select(GradedAttempts.GetQuizSlug))
        {
            var learners = await db.Sessions.Where(row => row.Quiz == quiz).Select(row => row.UserId).ToListAsync();
            foreach (var learner in learners)
            {
                await LearnerTables.DeleteRows(db, learner);
            }
        }

        var items = db.OwnQuestions.Where(
            row => row.OwnerId == teamId && row.OwnerKind == OwnerKind.Organization);
        var ids = (await items.Select(row => row.Id).ToListAsync()).ConvertAll(OwnQuestions.FormatId);
        await db.Contents.Where(content => ids.Contains(content.QuestionId))
            .ExecuteUpdateAsync(rows => rows
                .SetProperty(content => content.Source, "")
                .SetProperty(content => content.RevisedSource, (string?)null)
                .SetProperty(content => content.PreviousRevisedSource, (string?)null));
        await items.ExecuteDeleteAsync();

        // Assessments reference set versions, so delete them first.
        await assessments.ExecuteDeleteAsync();
        await db.Teams.Where(row => row.Id == teamId).ExecuteDeleteAsync();
    }

    /// <summary>Deletes invitations so that a later role can't revive them.</summary>
    private static async Task DeleteUnauthorizedInvitations(InterviewDb db, Guid teamId)
    {
        var authorized = QueryAuthorizedInvitations(db);
        await db.MemberInvitations
            .Where(row => row.TeamId == teamId && !authorized.Any(invitation => invitation.Id == row.Id))
            .ExecuteDeleteAsync();
    }

    private static IQueryable<MemberRow> QueryMember(InterviewDb db, Guid teamId, Guid member) =>
        db.Members.Where(row => row.TeamId == teamId && row.UserId == member);

    private static List<TeamRole> ListRolesWith(TeamRight right) =>
        [.. Enum.GetValues<TeamRole>().Where(role => role.Allows(right))];
}
