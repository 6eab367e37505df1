using Interview.Data.Model;
using Interview.Data.Startup;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Formats;
using Interview.Data.Upgrades;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Startup;

[Trait("Category", "External")]
public sealed class MoveTests(SqliteDatabase database, OwnServer server) : IClassFixture<SqliteDatabase>
{
    [Fact]
    public async Task Every_row_arrives_and_the_app_goes_on_there()
    {
        var learner = await Learner.StartPractice(database);
        await learner.Answers(0, "1");
        await using var target = new PostgreSqlDatabase(server) { Questions = database.Bank };
        var connection = (await target.Options()).ConnectionString;

        var moved = await DatabaseMove.Run(await Stopped(), connection, Learner.Cancel);
        await target.InitializeAsync();
        await using var before = database.Context();
        await using var after = target.Context();

        Assert.Equal(1, moved.Answers);
        Assert.Equal(await StoredRows.Read(before, Learner.Cancel), await StoredRows.Read(after, Learner.Cancel));
        Assert.NotNull(await target.Sessions.Find(learner.User, learner.Session, Learner.Cancel));
    }

    [Fact]
    public async Task A_move_that_was_killed_right_after_it_created_the_tables_can_start_over()
    {
        await using var target = new PostgreSqlDatabase(server);
        await target.InitializeAsync();
        await using var db = target.Context();
        await db.AppliedUpgrades.ExecuteDeleteAsync(Learner.Cancel);

        await DatabaseMove.Run(await Stopped(), (await target.Options()).ConnectionString, Learner.Cancel);

        Assert.Equal(UpgradeRunner.Steps.Count, await db.AppliedUpgrades.CountAsync(Learner.Cancel));
    }

    [Fact]
    public async Task A_database_that_holds_something_is_left_alone()
    {
        await using var target = new PostgreSqlDatabase(server);
        await target.InitializeAsync();
        await target.Visitors.Create(Learner.Cancel);

        await Refuses(await Stopped(), (await target.Options()).ConnectionString, "isn't empty: create a new one");
    }

    [Fact]
    public async Task A_database_of_another_version_is_left_alone()
    {
        var source = await Stopped();
        await using (var db = SqliteDb.Open(SqliteFile.Of(source)))
        {
            await db.Database.ExecuteSqlRawAsync("""DELETE FROM "__EFMigrationsHistory" """, Learner.Cancel);
        }

        SqlitePool.Clear(source.DescribeLocation());

        await Refuses(source, await server.CreateDatabase(), "has the format of another version");
    }

    [Fact]
    public async Task A_database_in_use_is_left_alone()
    {
        await using var db = database.Context();
        await db.Database.OpenConnectionAsync(Learner.Cancel);

        await Refuses(await database.Options(), await server.CreateDatabase(), "is in use: stop the app first");
    }

    private static async Task Refuses(DatabaseOptions source, string target, string says) => Assert.Contains(
        says,
        (await Assert.ThrowsAsync<DatabaseUnavailableException>(
            () => DatabaseMove.Run(source, target, Learner.Cancel))).Message,
        StringComparison.Ordinal);

    /// <summary>Returns the database as it would be with the app stopped.</summary>
    private async Task<DatabaseOptions> Stopped()
    {
        var copy = Path.Combine(Path.GetDirectoryName(database.File)!, $"{Guid.NewGuid():n}.db");
        await DatabaseBackup.Write(await database.Options(), copy, Learner.Cancel);
        return new DatabaseOptions(DatabaseProvider.Sqlite, $"Data Source={copy}");
    }
}
