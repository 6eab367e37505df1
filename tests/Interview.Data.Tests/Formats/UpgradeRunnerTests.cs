using Interview.Data.Tests.Databases;
using Interview.Data.Upgrades;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Tests.Formats;

public sealed class UpgradeRunnerTests
{
    private readonly LogLines<UpgradeRunner> _log = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_step_runs_once_and_logs_one_line()
    {
        await using var database = Upgrade.CopyToSqlite(new("8"), DataFormat.NoQuestions());

        await Start(database);
        await Start(database);

        Assert.Equal(UpgradeRunner.Steps.Select(step => $"Upgrading the stored data: {step.Type.Name}."), _log.All);
    }

    [Fact]
    public async Task A_new_database_runs_no_step_even_if_its_first_start_was_killed_after_the_migrations()
    {
        await using var database = new SqliteDatabase();
        await database.InitializeAsync();
        await using var db = database.Context();
        await db.AppliedUpgrades.ExecuteDeleteAsync(Cancel);

        await Start(database);
        await database.Visitors.Create(Cancel);
        await Start(database);

        Assert.Empty(_log.All);
    }

    [Fact]
    public async Task A_restored_backup_of_an_earlier_release_gets_every_step()
    {
        await using var database = new SqliteDatabase { Questions = DataFormat.NoQuestions() };
        await Start(database);
        SqlitePool.Clear(database.File);
        var backup = $"{database.File}.backup";
        File.Copy(new DataFormat("5").File, backup);

        await DatabaseBackup.Restore(await database.Options(), backup, Cancel);
        await Start(database);

        Assert.Equal(UpgradeRunner.Steps.Count, _log.All.Count);
    }

    [Theory]
    [InlineData("study_plans", "ticks")]
    [InlineData("assessments", "version_map")]
    [InlineData("corrections", "entries")]
    public async Task A_value_that_cannot_be_read_stays_and_does_not_stop_the_upgrade(string table, string column)
    {
        await using var database = Upgrade.CopyToSqlite(new("7"), DataFormat.NoQuestions());
        var count = $"SELECT count(*) FROM {table} WHERE {column} = '{{'";
        var damaged = await Query(database, $"UPDATE {table} SET {column} = '{{'; {count}");

        await Start(database);

        Assert.NotEqual(0, damaged);
        Assert.Equal(damaged, await Query(database, count));
        Assert.Equal(UpgradeRunner.Steps.Count, await Query(database, "SELECT count(*) FROM applied_upgrades"));
    }

    private static async Task<long> Query(Database database, string sql)
    {
        await using var file = new SqliteConnection($"{(await database.Options()).ConnectionString};Pooling=False");
        await file.OpenAsync(Cancel);
        await using var command = new SqliteCommand(sql, file);
        return (long)(await command.ExecuteScalarAsync(Cancel))!;
    }

    private async Task Start(Database database)
    {
        await using var node = await database.Start(services => services.AddSingleton<ILogger<UpgradeRunner>>(_log));
        await node.PrepareInterviewDatabase(Cancel);
    }
}
