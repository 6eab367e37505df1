using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Queries for a single session item, compiled because most clicks run them.</summary>
/// <remarks>Two small queries are planned twice as fast as one that joins them.</remarks>
internal sealed class ItemQueries
{
    public Func<InterviewDb, Guid, Guid, int, Task<AskedItem?>> FindItem { get; } = EF.CompileAsyncQuery(
        (InterviewDb db, Guid user, Guid session, int index) => (
            from row in db.Sessions
            from item in db.SessionItems
            where row.Id == session && row.UserId == user && item.SessionId == session && item.Index == index
            select new AskedItem(row, item)).FirstOrDefault());

    public Func<InterviewDb, Guid, int, Task<AttemptRow?>> FindLastAttempt { get; } = EF.CompileAsyncQuery(
        (InterviewDb db, Guid session, int index) => db.Attempts
            .Where(attempt => attempt.SessionId == session && attempt.Index == index)
            .OrderByDescending(attempt => attempt.Try)
            .FirstOrDefault());

    /// <summary>An item and its session.</summary>
    internal sealed record AskedItem(SessionRow Session, SessionItemRow Item);
}
