using System.Collections.Immutable;
using Interview.Data.Deletions;
using Interview.Data.Learning;
using Interview.Data.Model;
using Interview.Data.Reading;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Query;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Bookmarks;

/// <summary>Stores bookmarks, private notes, and read marks for learners, with or without an account.</summary>
public sealed class SavedItemStore(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    IQueryRunner queries,
    TimeProvider time) : IDisposable
{
    /// <summary>The maximum length of a note, in characters.</summary>
    public const int MaxNoteLength = 4000;

    private const int MaxCachedItems = 500_000;

    private static readonly TimeSpan CacheDuration = TimeSpan.FromMinutes(1);

    private readonly MemoryCache _cache = new(new MemoryCacheOptions { SizeLimit = MaxCachedItems });

    private readonly Func<InterviewDb, Guid, string, Task<SavedItem?>> _findQuery = EF.CompileAsyncQuery(
        (InterviewDb db, Guid user, string item) => db.SavedItems
            .Where(row => row.UserId == user && row.Item == item)
            .Select(row => new SavedItem(row.Item, row.IsBookmarked, row.IsRead, row.Note != null))
            .FirstOrDefault());

    private readonly Func<InterviewDb, Guid, IAsyncEnumerable<SavedItem>> _listQuery = EF.CompileAsyncQuery(
        (InterviewDb db, Guid user) => db.SavedItems
            .Where(row => row.UserId == user)
            .OrderByDescending(row => row.ChangedAt)
            .Select(row => new SavedItem(row.Item, row.IsBookmarked, row.IsRead, row.Note != null)));

    /// <summary>Lists a learner's bookmarked, read, or annotated items, most recently changed first.</summary>
    /// <param name="user">The learner's ID, or null if no learner exists yet.</param>
    public async Task<ImmutableArray<SavedItem>> ListForUser(Guid? user, CancellationToken cancel = default)
    {
        if (user is null)
        {
            return [];
        }

        return await ListStored(user.Value, cancel);
    }

    /// <summary>Lists the items of a learner whose state is already loaded. They're cached by revision.</summary>
    public async Task<ImmutableArray<SavedItem>> List(LearnerState state, CancellationToken cancel = default)
    {
        if (!state.HasSavedItems)
        {
            return [];
        }

        if (!_cache.TryGetValue(state.Revision, out ImmutableArray<SavedItem> stored))
        {
            stored = await ListStored(state.User, cancel);
            _cache.Set(state.Revision, stored, new MemoryCacheEntryOptions
            {
                AbsoluteExpirationRelativeToNow = CacheDuration,
                Size = stored.Length,
            });
        }

        return stored;
    }

    /// <summary>Returns the last change time of each item that has a stored read mark.</summary>
    public async Task<IReadOnlyDictionary<string, DateTimeOffset>> GetReadTimes(
        Guid user, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.SavedItems.Where(row => row.UserId == user && row.IsRead)
            .Select(row => new { row.Item, row.ChangedAt })
            .ToDictionaryAsync(row => row.Item, row => row.ChangedAt, StringComparer.Ordinal, cancel);
    }

    /// <summary>
    /// Returns a learner's bookmark, read mark, and note status for an item, or null if there's none.
    /// </summary>
    public Task<SavedItem?> Find(Guid user, string item) => queries.Run(db => _findQuery(db, user, item));

    /// <summary>Returns a learner's notes on the given items, keyed by item.</summary>
    public async Task<IReadOnlyDictionary<string, string>> GetNotes(
        Guid user, IReadOnlyCollection<string> items, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.SavedItems
            .Where(row => row.UserId == user && items.Contains(row.Item) && row.Note != null)
            .ToDictionaryAsync(row => row.Item, row => row.Note!, StringComparer.Ordinal, cancel);
    }

    /// <summary>Adds or removes a bookmark.</summary>
    public Task Bookmark(Guid user, string item, bool isBookmarked, CancellationToken cancel = default) =>
        transactions.Run(
            async db =>
            {
                await Change(db, user, [item], rows => rows.SetProperty(row => row.IsBookmarked, isBookmarked));
                await DeletionLog.Remove(db, DeletionKind.Bookmark, user, item);
                if (!isBookmarked)
                {
                    await DeletionLog.Add(db, DeletionKind.Bookmark, user, time.GetNow(), item);
                }
            },
            cancel);

    /// <summary>Marks items as read. One that already is keeps its time.</summary>
    public Task MarkRead(Guid user, IReadOnlyCollection<string> items, CancellationToken cancel = default) =>
        transactions.Run(
            async db =>
            {
                var read = await db.SavedItems.Where(
                    row => row.UserId == user && row.IsRead && items.Contains(row.Item))
                    .Select(row => row.Item)
                    .ToListAsync();
                var unread = items.Except(read, StringComparer.Ordinal).ToList();
                return await Change(db, user, unread, rows => rows.SetProperty(row => row.IsRead, true));
            },
            cancel);

    /// <summary>Returns a note's limit. One that signing in made longer gets a multiple of the usual one.</summary>
    public static int GetMaxNoteLength(string? saved) =>
        MaxNoteLength * Math.Max(1, (int)Math.Ceiling((double)(saved?.Length ?? 0) / MaxNoteLength));

    /// <summary>Saves a note, replacing any previous one. Blank text deletes the note.</summary>
    public Task<Result<Done>> SaveNote(Guid user, string item, string note, CancellationToken cancel = default) =>
        transactions.Run<Result<Done>>(
            async db =>
            {
                var saved = await db.SavedItems.Where(row => row.UserId == user && row.Item == item)
                    .Select(row => row.Note)
                    .SingleOrDefaultAsync();
                var maxLength = GetMaxNoteLength(saved);
                if (note.Length > maxLength)
                {
                    return new NoteRefusal.TooLong(note.Length, maxLength);
                }

                var text = string.IsNullOrWhiteSpace(note) ? null : note;
                await Change(db, user, [item], rows => rows.SetProperty(row => row.Note, text));
                if (text is null)
                {
                    await DeletionLog.Add(db, DeletionKind.Note, user, time.GetNow(), item);
                }

                return new Done();
            },
            cancel);

    /// <inheritdoc/>
    public void Dispose() => _cache.Dispose();

    /// <summary>
    /// If a visitor and an account both have a row for an item, merges them into the account's, so no note is lost.
    /// </summary>
    internal static async Task Merge(InterviewDb db, Guid visitor, Guid account)
    {
        db.MarkLearnerChanged(account);
        var accountRows = db.SavedItems.Where(row => row.UserId == account);
        var conflicts = db.SavedItems.Where(
            row => row.UserId == visitor && accountRows.Select(accountRow => accountRow.Item).Contains(row.Item));
        foreach (var visitorRow in await conflicts.ToListAsync())
        {
            var target = accountRows.Where(row => row.Item == visitorRow.Item);
            var accountNote = await target.Select(row => row.Note).SingleAsync();
            var note = MergeNotes(accountNote, visitorRow.Note);
            await target.ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.IsBookmarked, row => row.IsBookmarked || visitorRow.IsBookmarked)
                .SetProperty(row => row.IsRead, row => row.IsRead || visitorRow.IsRead)
                .SetProperty(row => row.Note, note));
        }

        await conflicts.ExecuteDeleteAsync();
    }

    /// <summary>Deletes those of the rows that have no bookmark, read mark, or note left.</summary>
    internal static Task<int> DeleteEmpty(IQueryable<SavedItemRow> rows) =>
        rows.Where(row => !row.IsBookmarked && !row.IsRead && row.Note == null).ExecuteDeleteAsync();

    private static string? MergeNotes(string? accountNote, string? visitorNote)
    {
        if (accountNote is null)
        {
            return visitorNote;
        }

        if (visitorNote is null || visitorNote == accountNote)
        {
            return accountNote;
        }

        return $"{accountNote}\n\n{visitorNote}";
    }

    private async Task<ImmutableArray<SavedItem>> ListStored(Guid user, CancellationToken cancel) =>
        [.. await queries.Run(async db => await _listQuery(db, user).ToListAsync(cancel))];

    private async Task<int> Change(
        InterviewDb db, Guid user, IReadOnlyCollection<string> items, Action<UpdateSettersBuilder<SavedItemRow>> change)
    {
        // Another device may update the same item concurrently.
        await db.LockUser(user);
        var now = time.GetNow();
        var rows = db.SavedItems.Where(row => row.UserId == user && items.Contains(row.Item));
        var known = await rows.Select(row => row.Item).ToListAsync();
        db.SavedItems.AddRange(items.Except(known, StringComparer.Ordinal)
            .Select(item => new SavedItemRow { UserId = user, Item = item, ChangedAt = now }));
        await db.SaveChangesAsync();
        await rows.ExecuteUpdateAsync(setters =>
        {
            change(setters);
            setters.SetProperty(row => row.ChangedAt, now);
        });
        return await DeleteEmpty(rows);
    }
}
