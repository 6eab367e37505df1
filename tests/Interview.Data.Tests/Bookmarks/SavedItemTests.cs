using Interview.Data.Bookmarks;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Bookmarks;

public abstract class SavedItemTests(Database database)
{
    private const string Quorum = "question/replication/quorum-overlap";
    private const string Lag = "guide/replication/lag";

    private SavedItemStore Kept => database.Kept;

    [Fact]
    public async Task A_note_that_grew_past_the_limit_by_signing_in_can_still_be_edited()
    {
        var visitor = await Visitor();
        var account = await Visitor();
        await Kept.SaveNote(visitor, Quorum, new string('v', 3000), Learner.Cancel);
        await Kept.SaveNote(account, Quorum, new string('a', 3000), Learner.Cancel);
        await database.Transactions.Run(db => SavedItemStore.Merge(db, visitor, account), Learner.Cancel);

        Assert.Equal(new Done(), await Kept.SaveNote(account, Quorum, new('x', 6010), Learner.Cancel));
        Assert.Equal(
            new NoteRefusal.TooLong(8001, 8000), await Kept.SaveNote(account, Quorum, new('x', 8001), Learner.Cancel));
    }

    [Fact]
    public async Task A_bookmark_a_note_and_a_read_mark_are_kept_on_one_item_and_are_the_learners_own()
    {
        var (user, other) = (await Visitor(), await Visitor());

        await Kept.Bookmark(user, Lag, true, Learner.Cancel);
        await Kept.MarkRead(user, [Lag], Learner.Cancel);
        await Kept.SaveNote(user, Lag, "Ask about log positions.", Learner.Cancel);

        Assert.Equal([new SavedItem(Lag, true, true, true)], await Kept.ListForUser(user, Learner.Cancel));
        Assert.Equal("Ask about log positions.", (await Kept.GetNotes(user, [Lag, Quorum], Learner.Cancel))[Lag]);
        Assert.Empty(await Kept.ListForUser(other, Learner.Cancel));
        Assert.Empty(await Kept.GetNotes(other, [Lag], Learner.Cancel));
        Assert.Empty(await Kept.ListForUser(null, Learner.Cancel));
    }

    [Fact]
    public async Task What_changed_last_comes_first()
    {
        var user = await Visitor();
        await Kept.Bookmark(user, Quorum, true, Learner.Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await Kept.Bookmark(user, Lag, true, Learner.Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await Kept.SaveNote(user, Quorum, "W + R > N", Learner.Cancel);

        Assert.Equal([Quorum, Lag], (await Kept.ListForUser(user, Learner.Cancel)).Select(kept => kept.Item));
    }

    [Fact]
    public async Task Where_nothing_is_left_to_keep_no_row_stays()
    {
        var user = await Visitor();
        await Kept.Bookmark(user, Quorum, true, Learner.Cancel);
        await Kept.SaveNote(user, Quorum, "A note", Learner.Cancel);
        await Kept.MarkRead(user, [Lag], Learner.Cancel);

        await Kept.Bookmark(user, Quorum, false, Learner.Cancel);
        Assert.Equal(
            [false, true], (await Kept.ListForUser(user, Learner.Cancel)).Select(kept => kept.HasNote).Order());
        await Kept.SaveNote(user, Quorum, "  \n", Learner.Cancel);
        Assert.Equal(Lag, Assert.Single(await Kept.ListForUser(user, Learner.Cancel)).Item);
    }

    [Fact]
    public async Task A_note_that_is_too_long_is_refused_and_the_earlier_one_stays()
    {
        var user = await Visitor();
        var longest = new string('x', SavedItemStore.MaxNoteLength);
        Assert.Equal(new Done(), await Kept.SaveNote(user, Quorum, longest, Learner.Cancel));

        Assert.Equal(
            new NoteRefusal.TooLong(4001, 4000), await Kept.SaveNote(user, Quorum, longest + "x", Learner.Cancel));

        Assert.Equal(longest, (await Kept.GetNotes(user, [Quorum], Learner.Cancel))[Quorum]);
    }

    [Fact]
    public async Task Two_devices_that_keep_the_same_item_at_once_lose_nothing()
    {
        var user = await Visitor();

        await Task.WhenAll(
            Kept.Bookmark(user, Quorum, true, Learner.Cancel),
            Kept.MarkRead(user, [Quorum], Learner.Cancel),
            Kept.SaveNote(user, Quorum, "A note", Learner.Cancel));

        Assert.Equal([new SavedItem(Quorum, true, true, true)], await Kept.ListForUser(user, Learner.Cancel));
    }

    [Fact]
    public async Task Signing_in_joins_what_the_visitor_and_the_account_keep()
    {
        var (owner, visitor) = (await Visitor(), await Visitor());
        await database.Register(owner);
        await Kept.SaveNote(owner, Quorum, "From my laptop", Learner.Cancel);
        await Kept.Bookmark(visitor, Quorum, true, Learner.Cancel);
        await Kept.SaveNote(visitor, Quorum, "From my phone", Learner.Cancel);
        await Kept.MarkRead(visitor, [Lag], Learner.Cancel);

        await database.SignIn(owner, visitor);

        Assert.Equal(
            [new SavedItem(Lag, false, true, false), new SavedItem(Quorum, true, false, true)],
            (await Kept.ListForUser(owner, Learner.Cancel)).OrderBy(kept => kept.Item, StringComparer.Ordinal));
        Assert.Equal(
            "From my laptop\n\nFrom my phone", (await Kept.GetNotes(owner, [Quorum], Learner.Cancel))[Quorum]);
        Assert.Empty(await Kept.ListForUser(visitor, Learner.Cancel));
    }

    private Task<Guid> Visitor() => database.Visitors.Create(Learner.Cancel);
}

public sealed class SavedItemsOnSqlite(SqliteDatabase database)
    : SavedItemTests(database), IClassFixture<SqliteDatabase>;

public sealed class SavedItemsOnPostgreSql(PostgreSqlDatabase database)
    : SavedItemTests(database), IClassFixture<PostgreSqlDatabase>;
