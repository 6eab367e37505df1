using Interview.Data.Accounts;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Deletions;

/// <summary>Records deletions, so that restoring an older backup repeats them.</summary>
/// <remarks>
/// Log a deletion in the transaction that makes it. Rows that are only moved or replaced, and rows that are deleted
/// along with a logged one, get no entry. A new kind of deletion needs a <see cref="DeletionKind"/>, and a case in
/// <c>DeletedRows</c>.
/// </remarks>
internal static class DeletionLog
{
    /// <summary>The first data format that has the log.</summary>
    public const int DataFormat = 6;

    public static Task Add(InterviewDb db, DeletionKind kind, Guid subject, DateTimeOffset now, string? item = null)
    {
        db.Deletions.Add(CreateEntry(kind, subject, now) with { Item = item });
        return db.SaveChangesAsync();
    }

    public static Task AddRange(InterviewDb db, DeletionKind kind, IEnumerable<Guid> subjects, DateTimeOffset now)
    {
        db.Deletions.AddRange(subjects.Select(subject => CreateEntry(kind, subject, now)));
        return db.SaveChangesAsync();
    }

    /// <summary>Removes the entry of a deletion that the user has undone.</summary>
    public static Task Remove(InterviewDb db, DeletionKind kind, Guid subject, string? item = null) => db.Deletions
        .Where(row => row.Subject == subject && row.Kind == kind && row.Item == item)
        .ExecuteDeleteAsync();

    /// <summary>Removes the entries of deletions that the user has undone.</summary>
    public static Task RemoveRange(InterviewDb db, DeletionKind kind, List<Guid> subjects) =>
        db.Deletions.Where(row => subjects.Contains(row.Subject) && row.Kind == kind).ExecuteDeleteAsync();

    /// <summary>
    /// Removes the entries that name the items and forms that a user worked on. The user's own entry covers them.
    /// </summary>
    public static Task RemoveItems(InterviewDb db, Guid user)
    {
        // A merge's audit entry holds the merged user's former ID in By.
        var formerIds = db.UserActions
            .Where(entry => entry.Subject == user && entry.Action == UserAction.Merge)
            .Select(entry => entry.By!.Value);
        var ids = db.Users.Where(row => row.Id == user).Select(row => row.Id).Concat(formerIds);
        return db.Deletions.Where(row => ids.Contains(row.Subject) && row.Item != null).ExecuteDeleteAsync();
    }

    private static DeletionRow CreateEntry(DeletionKind kind, Guid subject, DateTimeOffset now) =>
        new() { Id = Guid.CreateVersion7(now), At = now, Kind = kind, Subject = subject };
}
