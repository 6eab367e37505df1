using Interview.Data.Accounts;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups;

/// <summary>Records when a backup was restored.</summary>
/// <remarks>It's logged as a sign-out of all users, which an earlier release can read after a rollback.</remarks>
internal static class RestoreLog
{
    private static readonly Guid AllUsers = Guid.Empty;

    public static Task Add(InterviewDb db, DateTimeOffset now) =>
        UserActions.WriteAuditEntry(db, UserAction.SignOut, AllUsers, by: null, now);

    public static IQueryable<DateTimeOffset> QueryTimes(InterviewDb db) =>
        db.UserActions.Where(entry => entry.Subject == AllUsers).Select(entry => entry.At);

    public static Task<DateTimeOffset?> GetLastTime(InterviewDb db, CancellationToken cancel) =>
        QueryTimes(db).MaxAsync(at => (DateTimeOffset?)at, cancel);
}
