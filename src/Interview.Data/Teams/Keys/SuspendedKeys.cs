using Interview.Data.Deletions;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Keys;

/// <summary>
/// Finds API keys that are suspended because their creator, who may still know them, is blocked. An owner can choose to
/// keep a key active.
/// </summary>
internal static class SuspendedKeys
{
    /// <summary>Queries the audit entries that record the creation of suspended keys.</summary>
    public static IQueryable<AuditEntryRow> QueryCreationEntries(InterviewDb db) => db.AuditEntries.Where(made =>
        made.Act == TeamAction.CreatedKey
        && db.Accounts.Any(maker => maker.Id == made.By && maker.BlockedAt != null)
        && !db.AuditEntries.Any(kept => kept.OrganizationId == made.OrganizationId
            && kept.Act == TeamAction.KeptLeftover
            && kept.Subject == made.Subject
            && db.Accounts.Any(owner => owner.Id == kept.By && owner.BlockedAt == null)));

    /// <summary>Revokes the suspended keys of a user who's being deleted, which would otherwise reactivate.</summary>
    public static async Task Withdraw(InterviewDb db, Guid maker, DateTimeOffset now)
    {
        var keys =
            await QueryCreationEntries(db).Where(made => made.By == maker).Select(made => made.Subject).ToListAsync();
        await db.ApiKeys.Where(row => keys.Contains(row.Id))
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.KeyHash, (string?)null));
        await db.Webhooks.Where(row => keys.Contains(row.Id)).ExecuteDeleteAsync();
        await DeletionLog.AddRange(db, DeletionKind.ApiKey, keys, now);
    }
}
