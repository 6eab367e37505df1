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
    public const int PerDay = Candidates.InvitedMost;

    /// <summary>Counts emails before they are sent; false, and none is counted, where they are too many.</summary>
    internal static async Task<bool> Count(TeamWork work, int count)
    {
        var owners = await Owners(work.Db).Where(row => row.OrganizationId == work.Organization)
            .Select(row => row.UserId).OrderBy(owner => owner).ToListAsync();
        foreach (var owner in owners)
        {
            // Two who send at the same moment count one after the other.
            await work.Db.LockUser(owner);
            if (count > PerDay - await Sent(work, owner))
            {
                return false;
            }
        }

        return count >= 1
            && await work.Done(
                TeamAct.EmailedInvitations, work.Organization, count.ToString(CultureInfo.InvariantCulture));
    }

    private static IQueryable<MemberRow> Owners(InterviewDb db) => db.Members.Where(row => row.Role == TeamRole.Owner);

    /// <summary>How many the organizations of an owner have emailed within 24 hours.</summary>
    private static async Task<int> Sent(TeamWork work, Guid owner)
    {
        var owned = Owners(work.Db).Where(row => row.UserId == owner).Select(row => row.OrganizationId);
        var since = work.Now.AddDays(-1);

        // An id begins with its time, and the log is kept by id: what is older isn't read.
        var first = Guid.CreateVersion7(since);
        var sent = await work.Db.AuditEntries
            .Where(row => owned.Contains(row.OrganizationId)
                && row.Id > first
                && row.Act == TeamAct.EmailedInvitations
                && row.At > since)
            .Select(row => row.Detail)
            .ToListAsync();
        return sent.Sum(one => int.Parse(one, CultureInfo.InvariantCulture));
    }
}
