using Interview.Data.Model;
using Interview.Data.Teams;
using Interview.Data.Teams.Assessing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Revocations;

/// <summary>Anonymizes the candidates who deleted their own data.</summary>
/// <remarks>Deleting their user isn't enough: a backup from before they started doesn't link the two.</remarks>
internal static class ApplicationRevocations
{
    public static async Task<List<Revocation>> Read(InterviewDb old)
    {
        var entries = await old.AuditEntries.Where(entry => entry.Act == TeamAction.WithdrewApplication).ToListAsync();
        return entries.ConvertAll(entry =>
            new Revocation($"{entry.Act} for {entry.Subject} in team {entry.OrganizationId}", db => Apply(db, entry)));
    }

    private static async Task<bool> Apply(InterviewDb db, AuditEntryRow entry)
    {
        var candidate = db.Candidates.Where(row => row.Id == entry.Subject);
        if (!await candidate.AnyAsync(row => row.Name != null))
        {
            return false;
        }

        await db.Emails.Where(row => row.CandidateId == entry.Subject).ExecuteDeleteAsync();
        await InvitationStore.Apply(db, candidate, entry.At, invitation => invitation.Anonymize());
        return true;
    }
}
