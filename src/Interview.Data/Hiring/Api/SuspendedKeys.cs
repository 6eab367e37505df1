using Interview.Data.Deletions;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Api;

/// <summary>
/// Finds API keys that are suspended because their creator, who may still know them, is blocked. An owner can choose to
/// keep a key active.
/// </summary>
internal static class SuspendedKeys
{
    /// <summary>Queries the audit entries that record the creation of suspended keys.</summary>
    public static IQueryable<AuditEntryRow> QueryCreationEntries(InterviewDb db) => db.AuditEntries.Where(creation =>
        creation.Action == TeamAction.CreatedKey
        && db.Accounts.Any(creator => creator.Id == creation.By && creator.BlockedAt != null)
        && !db.AuditEntries.Any(kept => kept.TeamId == creation.TeamId
            && kept.Action == TeamAction.KeptLeftover
            && kept.Subject == creation.Subject
            && db.Accounts.Any(owner => owner.Id == kept.By && owner.BlockedAt == null)));

    /// <summary>Revokes the suspended keys of a user who's being deleted, which would otherwise reactivate.</summary>
    public static async Task Withdraw(InterviewDb db, Guid creator, DateTimeOffset now)
    {
        var keys = await QueryCreationEntries(db)
            .Where(creation => creation.By == creator)
            .Select(creation => creation.Subject)
            .ToListAsync();
        await db.ApiKeys.Where(row => keys.Contains(row.Id))
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.KeyHash, (string?)null));
        await db.Webhooks.Where(row => keys.Contains(row.Id)).ExecuteDeleteAsync();
        await DeletionLog.AddRange(db, DeletionKind.ApiKey, keys, now);
    }
}
