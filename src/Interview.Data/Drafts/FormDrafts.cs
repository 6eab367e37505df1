using Interview.Data.Deletions;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Drafts;

/// <summary>Stores autosaved form input until it's submitted. A draft is visible only to its author.</summary>
public sealed class FormDrafts(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>The maximum length of a draft's name, in characters.</summary>
    public const int MaxNameLength = 300;

    /// <summary>The maximum length of a draft, in characters.</summary>
    /// <remarks>The largest form is a scorecard with the longest notes on each of 100 questions.</remarks>
    public const int MaxTextLength = 6_000_000;

    private const int MaxDrafts = 2_000;
    private const int MaxTotalLength = 10_000_000;

    private static readonly TimeSpan RetentionPeriod = TimeSpan.FromDays(30);

    /// <summary>Returns a user's draft of a form, or an empty draft if there's none.</summary>
    public async Task<Draft> Find(Guid user, string name, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await QueryByName(db, user, name)
            .Select(row => new Draft(row.Text, row.Number))
            .SingleOrDefaultAsync(cancel)
            ?? Draft.None;
    }

    /// <summary>Replaces a draft, unless it has changed since the writer saw it.</summary>
    /// <param name="name">The form.</param>
    /// <param name="draft">The new text, with the version number of the draft it replaces.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The current draft, or null if its subject is gone or the write would exceed a storage limit.</returns>
    public Task<Draft?> Write(Guid user, string name, Draft draft, CancellationToken cancel = default) =>
        transactions.Run(async db =>
        {
            await db.LockUser(user);
            if (name.Length > MaxNameLength || !await DraftSubjects.TryLock(db, user, name))
            {
                return null;
            }

            var draftQuery = QueryByName(db, user, name);
            var before = await draftQuery.Select(row => new Draft(row.Text, row.Number)).SingleOrDefaultAsync();
            if (before is not null && (before.Text == draft.Text || before.Number != draft.Number))
            {
                return before;
            }

            if (!await HasRoom(db, user, name, draft.Text.Length))
            {
                return null;
            }

            await draftQuery.ExecuteDeleteAsync();
            var after = draft with { Number = (before?.Number ?? 0) + 1 };
            db.Drafts.Add(new DraftRow
            {
                UserId = user,
                Name = name,
                Text = after.Text,
                Number = after.Number,
                ChangedAt = time.GetNow(),
            });
            await db.SaveChangesAsync();
            await UpdateDeletionLog(db, user, name, before, after);
            return after;
        }, cancel);

    /// <summary>Empties the draft of a form that was sent, unless more was typed since.</summary>
    public Task Clear(Guid user, string name, int number, CancellationToken cancel = default) => transactions.Run(
        db => QueryByName(db, user, name).Where(row => row.Number == number)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Text, "")),
        cancel);

    /// <summary>Deletes drafts unchanged for 30 days, and returns the number deleted.</summary>
    public Task<int> DeleteExpired(CancellationToken cancel = default)
    {
        var oldest = time.GetNow() - RetentionPeriod;
        return transactions.Run(db => db.Drafts.Where(row => row.ChangedAt < oldest).ExecuteDeleteAsync(), cancel);
    }

    /// <summary>Deletes the users' drafts of forms whose names contain the ID.</summary>
    internal static Task DeleteForSubject(InterviewDb db, IQueryable<Guid> users, Guid subject)
    {
        var id = subject.ToString();
        var compactId = subject.ToString("n");
        return db.Drafts
            .Where(row => users.Contains(row.UserId) && (row.Name.Contains(id) || row.Name.Contains(compactId)))
            .ExecuteDeleteAsync();
    }

    /// <summary>
    /// If a visitor and their account both have a draft of a form, the form gets the later one. The other is renamed,
    /// so it stays in the user's download until it expires.
    /// </summary>
    internal static async Task Merge(InterviewDb db, Guid visitor, Guid account)
    {
        var accountNames = db.Drafts.Where(row => row.UserId == account).Select(row => row.Name);
        var conflicts = await db.Drafts
            .Where(row => row.UserId == visitor && accountNames.Contains(row.Name))
            .ToListAsync();
        foreach (var visitorDraft in conflicts)
        {
            var accountDraft = await QueryByName(db, account, visitorDraft.Name).SingleAsync();

            var displaced = ChooseDisplaced(visitorDraft, accountDraft);
            var query = QueryByName(db, displaced.UserId, displaced.Name);
            if (displaced.Text.Length == 0 || visitorDraft.Text == accountDraft.Text)
            {
                await query.ExecuteDeleteAsync();
            }
            else
            {
                var name = $"{displaced.Name} (earlier draft {visitor:n})";
                await query.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Name, name));
            }
        }
    }

    private static DraftRow ChooseDisplaced(DraftRow visitorDraft, DraftRow accountDraft)
    {
        // A submitted form leaves an empty draft, which must not displace unsent text.
        var isVisitorEmpty = visitorDraft.Text.Length == 0;
        var isAccountEmpty = accountDraft.Text.Length == 0;
        if (isVisitorEmpty != isAccountEmpty)
        {
            return isVisitorEmpty ? visitorDraft : accountDraft;
        }

        return accountDraft.ChangedAt < visitorDraft.ChangedAt ? accountDraft : visitorDraft;
    }

    /// <summary>Logs an emptied draft as deleted, and removes that entry if the user types in the form again.</summary>
    private async Task UpdateDeletionLog(InterviewDb db, Guid user, string name, Draft? before, Draft after)
    {
        if (before is null)
        {
            return;
        }

        if (after.Text.Length == 0)
        {
            await DeletionLog.Add(db, DeletionKind.Draft, user, time.GetNow(), name);
        }
        else if (before.Text.Length == 0)
        {
            await DeletionLog.Remove(db, DeletionKind.Draft, user, name);
        }
    }

    private static IQueryable<DraftRow> QueryByName(InterviewDb db, Guid user, string name) =>
        db.Drafts.Where(row => row.UserId == user && row.Name == name);

    private static async Task<bool> HasRoom(InterviewDb db, Guid user, string name, int length)
    {
        var otherLengths = await db.Drafts
            .Where(row => row.UserId == user && row.Name != name).Select(row => row.Text.Length).ToListAsync();
        return length <= MaxTextLength
            && otherLengths.Count < MaxDrafts
            && otherLengths.Sum() + length <= MaxTotalLength;
    }
}
