using Interview.Data.Tests.Databases;
using Interview.Data.Visitors;

namespace Interview.Data.Tests.Visitors;

public abstract class IdleVisitorTests(Database database)
{
    private static readonly TimeSpan Year = TimeSpan.FromDays(365);

    [Fact]
    public async Task A_failed_deletion_does_not_block_the_others()
    {
        await database.Visitors.Create(Learner.Cancel);
        await database.Visitors.Create(Learner.Cancel);
        database.Clock.Advance(2 * Year);
        await using var node = await InterceptedNode.Start(database);

        node.FailNextTransaction();

        Assert.NotEqual(0, await node.Get<IdleVisitors>().Delete(Year, Learner.Cancel));
        Assert.Equal(1, await node.Get<IdleVisitors>().Delete(Year, Learner.Cancel));
    }

    [Fact]
    public async Task Who_has_added_nothing_for_long_is_deleted_with_all_that_is_theirs()
    {
        var idle = await Learner.StartPractice(database);
        await idle.Answers(0, "1");
        database.Clock.Advance(Year / 2);
        var back = await Learner.StartPractice(database);
        database.Clock.Advance(Year / 2 + TimeSpan.FromDays(1));

        await database.Idle.Delete(Year, Learner.Cancel);

        Assert.False(await database.Visitors.Exists(idle.User, Learner.Cancel));
        Assert.True(await database.Visitors.Exists(back.User, Learner.Cancel));
        Assert.Equal(0, await database.Idle.Delete(Year, Learner.Cancel));
    }

    [Fact]
    public async Task Who_has_lately_started_a_session_or_answered_stays()
    {
        var learner = await Learner.StartPractice(database);
        database.Clock.Advance(Year);
        var session = await database.Sessions.Start(
            learner.User, Learner.FourQuestions(database), default, false, Learner.Cancel);

        await database.Idle.Delete(Year / 2, Learner.Cancel);

        Assert.NotNull(await database.Sessions.Find(learner.User, session, Learner.Cancel));
    }
}

public sealed class IdleVisitorsOnSqlite(SqliteDatabase database)
    : IdleVisitorTests(database), IClassFixture<SqliteDatabase>;

public sealed class IdleVisitorsOnPostgreSql(PostgreSqlDatabase database)
    : IdleVisitorTests(database), IClassFixture<PostgreSqlDatabase>;
