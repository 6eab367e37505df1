using Interview.Data.Tests.Databases;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Faults;

/// <summary>Another connection holds the lock that every answer needs.</summary>
public abstract class SlowDatabaseTests(Database database, string takeLock)
{
    [Fact]
    public async Task Answers_wait_for_a_slow_database_and_are_saved_once_each()
    {
        var learners = await ExamTakers.Start(database);
        await using var db = database.Context();
        await using var slow = await db.Database.BeginTransactionAsync(Learner.Cancel);
        await db.Database.ExecuteSqlRawAsync(takeLock, Learner.Cancel);

        var answers = learners.AnswerOnce();
        Assert.False(answers.IsCompleted);
        await slow.CommitAsync(Learner.Cancel);
        await answers;

        await learners.NothingIsLost();
    }
}

public sealed class SlowSqliteTests(SqliteDatabase database)
    : SlowDatabaseTests(database, "UPDATE users SET created_at = created_at"), IClassFixture<SqliteDatabase>;

[Trait("Category", "External")]
public sealed class SlowPostgreSqlTests(PostgreSqlDatabase database)
    : SlowDatabaseTests(database, "LOCK TABLE attempts IN EXCLUSIVE MODE"), IClassFixture<PostgreSqlDatabase>;
