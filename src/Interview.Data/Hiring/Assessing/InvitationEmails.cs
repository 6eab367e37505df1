using System.Globalization;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>The daily email quota shared by an owner's teams, which protects the site's mail server.</summary>
/// <remarks>Usage is counted from the audit log, so the quota holds across restarts and servers.</remarks>
public static class InvitationEmails
{
    /// <summary>The maximum number of invitation emails per 24 hours, equal to one full batch.</summary>
    public const int PerDay = Candidates.MaxInvitations;

    /// <summary>The maximum number of sample invitations that members can send themselves per 24 hours.</summary>
    public const int SamplesPerDay = 50;

    /// <summary>
    /// Counts emails before they're sent. Returns false and counts none if they would exceed the limit.
    /// </summary>
    /// <remarks>Invitations, decisions, and samples each have a limit of their own.</remarks>
    internal static async Task<bool> TryReserveQuota(
        TeamContext context, int count, TeamAction action = TeamAction.EmailedInvitations)
    {
        var limit = action == TeamAction.EmailedSample ? SamplesPerDay : PerDay;
        var owners = await QueryOwners(context.Db).Where(row => row.TeamId == context.TeamId)
            .Select(row => row.UserId).OrderBy(owner => owner).ToListAsync();
        foreach (var owner in owners)
        {
            // The lock serializes concurrent quota checks.
            await context.Db.LockUser(owner);
            var remaining = limit - await CountRecentlySent(context, owner, action);
            if (count > remaining)
            {
                return false;
            }
        }

        if (count < 1)
        {
            return false;
        }

        await context.WriteAuditEntry(action, context.TeamId, count.ToString(CultureInfo.InvariantCulture));
        return true;
    }

    private static IQueryable<MemberRow> QueryOwners(InterviewDb db) =>
        db.Members.Where(row => row.Role == TeamRole.Owner);

    /// <summary>Returns the number of emails that an owner's teams sent in the last 24 hours.</summary>
    private static async Task<int> CountRecentlySent(TeamContext context, Guid owner, TeamAction action)
    {
        var owned = QueryOwners(context.Db).Where(row => row.UserId == owner).Select(row => row.TeamId);
        var since = context.Now.AddDays(-1);

        // The log's key is a time-ordered ID, so a lower bound on the ID lets the database skip older entries.
        var minId = Guid.CreateVersion7(since);
        var loggedCounts = await context.Db.AuditEntries
            .Where(row => owned.Contains(row.TeamId)
                && row.Id > minId
                && row.Action == action
                && row.At > since)
            .Select(row => row.Detail)
            .ToListAsync();
        return loggedCounts.Sum(count => int.Parse(count, CultureInfo.InvariantCulture));
    }
}
