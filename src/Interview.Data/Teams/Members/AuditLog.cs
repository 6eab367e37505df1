using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Members;

/// <summary>Who did what in an organization, and when.</summary>
public sealed class AuditLog
{
    private readonly TeamDoor _door;

    internal AuditLog(TeamDoor door)
    {
        _door = door;
    }

    /// <summary>A page of the log, the newest first.</summary>
    /// <param name="user">Who reads.</param>
    /// <param name="organization">The organization.</param>
    /// <param name="page">The page, from 1.</param>
    /// <param name="size">Entries a page, from 1 to 100.</param>
    /// <param name="cancel">Stops the query.</param>
    public Task<IReadOnlyList<AuditEntry>?> Page(
        Guid user, Guid organization, int page, int size, CancellationToken cancel = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(page, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(size, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(size, 100);
        var skip = (int)Math.Min((page - 1L) * size, int.MaxValue);
        return _door.Read<IReadOnlyList<AuditEntry>>(user, organization, TeamRight.Manage, async work =>
            await work.Db.AuditEntries
                .Where(row => row.OrganizationId == organization)
                .OrderByDescending(row => row.Id)
                .Skip(skip).Take(size)
                .Select(row => new AuditEntry(
                    row.At,
                    work.Db.Accounts
                        .Where(account => account.Id == row.By).Select(account => account.Email).FirstOrDefault()
                        ?? work.Db.ApiKeys
                            .Where(key => key.Id == row.By).Select(key => "API key " + key.Name).FirstOrDefault(),
                    row.Act,
                    row.Subject,
                    row.Detail))
                .ToListAsync(cancel), cancel);
    }
}
