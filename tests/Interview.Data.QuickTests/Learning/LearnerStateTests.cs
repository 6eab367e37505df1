using Interview.Data.Bookmarks;
using Interview.Data.Learning;
using Interview.Data.Preferences;
using Interview.Data.Tests.Databases;
using Microsoft.Extensions.DependencyInjection;
using Learner = Interview.Data.Tests.Databases.Learner;

namespace Interview.Data.QuickTests.Learning;

public abstract class LearnerStateTests(Database database)
{
    [Fact]
    public async Task A_new_or_unknown_learner_has_the_defaults()
    {
        var other = await Learner.StartPractice(database);
        await other.Answers(0, "1");

        foreach (var user in new[] { await database.Visitors.Create(Learner.Cancel), Guid.NewGuid() })
        {
            var revision = new LearnerRevision(user, Id: null, NextDeadline: null);
            var expected = new LearnerState(user, LearnerSettings.Default, LearnerDays.Unknown, null, revision);
            Assert.Equal(expected, await database.States.Get(user));
        }
    }

    [Fact]
    public async Task Another_node_sees_each_change_at_once()
    {
        await using var node = await database.Start();
        var states = node.GetRequiredService<LearnerStates>();
        var learner = await Learner.StartPractice(database);
        Assert.True(await states.Get(learner.User) is { HasUnfinishedSession: true, HasAnswers: false });

        await learner.Answers(0, "1");
        var first = await states.Get(learner.User);
        await learner.Answers(1, "0");
        await learner.Finishes();
        await database.Settings.RecordTimeZone(learner.User, "Asia/Tokyo", database.Clock.Now, Learner.Cancel);

        var state = await states.Get(learner.User);
        Assert.True(first.HasAnswers);
        Assert.NotEqual(first.Revision, state.Revision);
        Assert.False(state.HasUnfinishedSession);
        Assert.Equal("Asia/Tokyo", state.Days.LatestZone);
    }

    [Fact]
    public async Task Another_node_lists_saved_items_as_they_are_after_each_change()
    {
        const string Guide = "guide/a/b";
        await using var node = await database.Start();
        var user = await database.Visitors.Create(Learner.Cancel);

        await database.Kept.Bookmark(user, Guide, isBookmarked: true, Learner.Cancel);
        Assert.Equal([new SavedItem(Guide, true, false, false)], await ListOnNode());

        await database.Kept.MarkRead(user, [Guide], Learner.Cancel);
        Assert.Equal([new SavedItem(Guide, true, true, false)], await ListOnNode());

        await database.Kept.SaveNote(user, Guide, "Read it again.", Learner.Cancel);
        await database.Kept.Bookmark(user, Guide, isBookmarked: false, Learner.Cancel);
        Assert.Equal([new SavedItem(Guide, false, true, true)], await ListOnNode());

        await database.Kept.SaveNote(user, Guide, "", Learner.Cancel);
        Assert.Equal([new SavedItem(Guide, false, true, false)], await ListOnNode());

        async Task<SavedItem[]> ListOnNode()
        {
            var state = await node.GetRequiredService<LearnerStates>().Get(user);
            return [.. await node.GetRequiredService<SavedItemStore>().List(state, Learner.Cancel)];
        }
    }
}

public sealed class LearnerStatesOnSqlite(SqliteDatabase database)
    : LearnerStateTests(database), IClassFixture<SqliteDatabase>;

public sealed class LearnerStatesOnPostgreSql(PostgreSqlDatabase database)
    : LearnerStateTests(database), IClassFixture<PostgreSqlDatabase>;
