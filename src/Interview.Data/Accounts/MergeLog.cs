using Interview.Data.Model;

namespace Interview.Data.Accounts;

/// <summary>Records a user's former IDs, so that a restore can apply a deletion or a block to all of them.</summary>
/// <remarks>
/// Each is a merge entry whose <see cref="UserActionRow.By"/> is the former ID. A later merge moves the entry's subject
/// along with the rest of the log, so the subject is always the last account of a chain.
/// </remarks>
internal static class MergeLog
{
    public static Task AddFormerId(InterviewDb db, Guid account, Guid formerId, DateTimeOffset now) =>
        UserActions.WriteAuditEntry(db, UserAction.Merge, account, formerId, now);

    public static bool IsFormerId(UserActionRow entry) => entry.Action == UserAction.Merge && entry.By != entry.Subject;

    public static IQueryable<UserActionRow> WithoutFormerIds(this IQueryable<UserActionRow> entries) =>
        entries.Where(entry => entry.Action != UserAction.Merge || entry.By == entry.Subject);
}
