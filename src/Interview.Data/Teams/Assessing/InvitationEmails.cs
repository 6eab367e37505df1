using System.Globalization;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Assessing;

/// <summary>
/// How many invitations the organizations of an owner can email together: the mail server is there for all of the site.
/// </summary>
/// <remarks>The audit log counts them, so no restart and no second server starts again from zero.</remarks>
public static class InvitationEmails
{
    /// <summary>How many within 24 hours: as many as can be invited at the same time.</summary>
    public const int PerDay = Candidates.MaxInvitations;

    /// <summary>How many samples of an invitation members can send to themselves within 24 hours.</summary>
    public const int SamplesPerDay = 50;

    /// <summary>
    /// Counts emails before they're sent. Returns false and counts none if they would exceed the limit.
    /// </summary>
    /// <remarks>Invitations, decisions, and samples each have a limit of their own.</remarks>
    internal static async Task<bool> TryReserveQuota(
        TeamContext work, int count, TeamAct act = TeamAct.EmailedInvitations)
    {
        var most = act == TeamAct.EmailedSample ? SamplesPerDay : PerDay;
        var owners = await QueryOwners(work.Db).Where(row => row.OrganizationId == work.Organization)
            .Select(row => row.UserId).OrderBy(owner => owner).ToListAsync();
        foreach (var owner in owners)
        {
            // Two who send at the same moment count one after the other.
            await work.Db.LockUser(owner);
            if (count > most - await CountRecentlySent(work, owner, act))
            {
                return false;
            }
        }

        return count >= 1
            && await work.WriteAuditEntry(act, work.Organization, count.ToString(CultureInfo.InvariantCulture));
    }

    private static IQueryable<MemberRow> QueryOwners(InterviewDb db) =>
        db.Members.Where(row => row.Role == TeamRole.Owner);

    /// <summary>The number of emails that an owner's organizations sent in the last 24 hours.</summary>
    private static async Task<int> CountRecentlySent(TeamContext work, Guid owner, TeamAct act)
    {
        var owned = QueryOwners(work.Db).Where(row => row.UserId == owner).Select(row => row.OrganizationId);
        var since = work.Now.AddDays(-1);

        // An id begins with its time, and the log is kept by id: what is older isn't read.
        var first = Guid.CreateVersion7(since);
        var sent = await work.Db.AuditEntries
            .Where(row => owned.Contains(row.OrganizationId)
                && row.Id > first
                && row.Act == act
                && row.At > since)
            .Select(row => row.Detail)
            .ToListAsync();
        return sent.Sum(item => int.Parse(item, CultureInfo.InvariantCulture));
    }
}
