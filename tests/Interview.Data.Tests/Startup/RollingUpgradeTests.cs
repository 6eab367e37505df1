using Interview.Data.Model;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Formats;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Migrations.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Interview.Data.Tests.Startup;

/// <summary>An upgrade takes a backup first, logs its result, and lets the previous release keep serving.</summary>
public sealed class RollingUpgradeTests(OwnServer server) : IDisposable
{
    /// <summary>The last migration of the last release.</summary>
    private const string Released = "Format9";

    /// <summary>A migration that has a successor, even right after a release.</summary>
    private const string Outdated = "Format7";

    /// <summary>
    /// The tables and columns that the unreleased migration drops. Release 1.4.0 still selects these columns, so the
    /// changelog says to stop every node first.
    /// </summary>
    private static readonly string[] Dropped =
    [
        "question_ratings", "own_questions.option_ids", "nodes.tracks_answer_revisions",
        "nodes.tracks_learner_revisions",
    ];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("interview-upgrade-");
    private readonly LogLines<Data.Startup.DatabaseUpgrade> _log = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task At_most_one_migration_is_unreleased_and_it_drops_only_what_is_listed()
    {
        await using var services = Services(new(DatabaseProvider.PostgreSQL, "Host=127.0.0.1"));
        await using var db =
            await services.GetRequiredService<IDbContextFactory<InterviewDb>>().CreateDbContextAsync(Cancel);
        var assembly = db.GetService<IMigrationsAssembly>();

        var operations = assembly.Migrations.Values.SkipWhile(type => type.Name != Released).Skip(1)
            .SelectMany(type => assembly.CreateMigration(type, db.Database.ProviderName!).UpOperations)
            .ToList();

        Assert.InRange(assembly.Migrations.Values.SkipWhile(type => type.Name != Released).Skip(1).Count(), 0, 1);
        var added =
            operations.OfType<CreateTableOperation>().Select(table => table.Name).ToHashSet(StringComparer.Ordinal);
        Assert.All(operations, operation => Assert.True(IsAllowed(operation, added), $"{operation} breaks it."));
    }

    [Fact]
    public async Task A_migration_that_fails_at_its_last_statement_changes_nothing_and_can_run_again()
    {
        const string Refuse = """
            CREATE TRIGGER refuse BEFORE INSERT ON __EFMigrationsHistory BEGIN SELECT RAISE(ABORT, 'Stopped'); END
            """;
        var options = OldFile(format: "9");
        await With(options, db => db.Database.ExecuteSqlRawAsync(Refuse, Cancel));

        await Assert.ThrowsAsync<DatabaseUnavailableException>(() => Start(options));
        await With(options, db => db.Database.ExecuteSqlRawAsync("DROP TRIGGER refuse", Cancel));
        await Start(options);

        Assert.StartsWith("Database upgraded from Format9", Assert.Single(_log.All), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_is_backed_up_as_it_was_and_only_for_an_upgrade()
    {
        var options = OldFile();

        await Start(options);
        await Start(options);

        var backup = Assert.Single(_folder.GetFiles("before-upgrade-*.db")).FullName;
        Assert.Matches($"^Database upgraded from {Outdated} to [A-Za-z0-9]+[.] ", Assert.Single(_log.All));
        Assert.Contains($"{backup}, which the app deletes after 30 days", _log.All[0], StringComparison.Ordinal);
        Assert.EndsWith(
            Outdated,
            await LastMigration(options with { ConnectionString = FileAt(backup) }),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failing_upgrade_keeps_its_first_backup_until_it_succeeds()
    {
        var options = OldFile(format: "2");
        await With(options, db => db.Database.ExecuteSqlRawAsync("CREATE TABLE announcements (id)", Cancel));

        await FailThreeTimes(options);
        await With(options, db => db.Database.ExecuteSqlRawAsync("DROP TABLE announcements", Cancel));
        await Start(options);

        var backup = Assert.Single(_folder.GetFiles("before-upgrade-*")).FullName;
        Assert.EndsWith("-TeamInterviews.db", backup, StringComparison.Ordinal);
        Assert.Contains(backup, Assert.Single(_log.All), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Later_attempts_share_one_fresh_backup_if_the_old_version_could_still_run()
    {
        var options = OldFile(format: "2");
        await With(options, db => db.Database.ExecuteSqlRawAsync("CREATE TABLE drafts (id)", Cancel));

        await FailThreeTimes(options);

        Assert.Equal(2, _folder.GetFiles("before-upgrade-*.db").Length);
        Assert.Single(_folder.GetFiles("*.retry.db"));
    }

    [Fact]
    public async Task Without_its_backup_nothing_is_upgraded()
    {
        var options = OldFile() with { BackupFolder = Path.Combine(_folder.FullName, "old.db", "below-a-file") };

        var refusal = await Assert.ThrowsAsync<DatabaseUnavailableException>(() => Start(options));

        Assert.Contains("Database:BackupFolder", refusal.Message, StringComparison.Ordinal);
        Assert.EndsWith(Outdated, await LastMigration(options), StringComparison.Ordinal);
        await Start(options with { BackupFolder = "none" });
        Assert.Contains("without a backup", Assert.Single(_log.All), StringComparison.Ordinal);
    }

    [Fact, Trait("Category", "External")]
    public async Task A_migration_that_waits_for_a_table_lets_other_nodes_use_it()
    {
        DatabaseOptions options = new(DatabaseProvider.PostgreSQL, await server.CreateDatabase())
        {
            BackupFolder = _folder.FullName,
        };
        await With(options, db => db.GetService<IMigrator>().MigrateAsync(Outdated, Cancel));
        await using var source = NpgsqlDataSource.Create(options.ConnectionString);
        await using var report = await source.OpenConnectionAsync(Cancel);
        await using var slow = await report.BeginTransactionAsync(Cancel);
        await using var read = new NpgsqlCommand("SELECT count(*) FROM sessions", report, slow);
        await read.ExecuteScalarAsync(Cancel);

        var upgrade = Start(options);
        await using var waiting = source.CreateCommand(
            "SELECT count(*) FROM pg_locks WHERE NOT granted AND relation = 'sessions'::regclass");
        while (!upgrade.IsCompleted && await waiting.ExecuteScalarAsync(Cancel) is 0L)
        {
            await Task.Yield();
        }

        await using var other = source.CreateCommand("SELECT count(*) FROM sessions");
        Assert.Equal(0L, await other.ExecuteScalarAsync(Cancel)); // behind a migration that insists, it would time out
        await slow.RollbackAsync(Cancel);
        await upgrade;
        Assert.Contains(
            Assert.Single(_folder.GetFiles("*.dump")).Name, Assert.Single(_log.All), StringComparison.Ordinal);
    }

    /// <summary>A row of a new table must not keep the last release from deleting the row that it refers to.</summary>
    private static bool IsAllowed(MigrationOperation operation, HashSet<string> newTables) => operation switch
    {
        CreateTableOperation table => table.ForeignKeys.TrueForAll(key => newTables.Contains(key.PrincipalTable)
            || key.OnDelete is ReferentialAction.Cascade or ReferentialAction.SetNull),
        ITableMigrationOperation change when newTables.Contains(change.Table) => true,
        AddColumnOperation column => column.IsNullable || column.DefaultValue is not null,
        CreateIndexOperation index => !index.IsUnique,
        DropTableOperation table => Dropped.Contains(table.Name, StringComparer.Ordinal),
        DropColumnOperation column => Dropped.Contains($"{column.Table}.{column.Name}", StringComparer.Ordinal),
        _ => false,
    };

    private static string FileAt(string path) => $"Data Source={path};Pooling=false";

    private DatabaseOptions OldFile(string format = "7")
    {
        var file = Path.Combine(_folder.FullName, "old.db");
        File.Copy(new DataFormat(format).File, file);
        return new(DatabaseProvider.Sqlite, FileAt(file));
    }

    private ServiceProvider Services(DatabaseOptions options) => new ServiceCollection()
        .AddSingleton(TimeProvider.System)
        .AddSingleton(DataFormat.NoQuestions())
        .AddSingleton<ILogger<Data.Startup.DatabaseUpgrade>>(_log)
        .AddInterviewData(options)
        .BuildServiceProvider();

    private async Task Start(DatabaseOptions options)
    {
        await using var services = Services(options);
        await services.PrepareInterviewDatabase(Cancel);
    }

    /// <summary>Starts the app as if a long time passed between the attempts.</summary>
    private async Task FailThreeTimes(DatabaseOptions options)
    {
        for (var attempt = 0; attempt < 3; attempt++)
        {
            await Assert.ThrowsAsync<DatabaseUnavailableException>(() => Start(options));
            Array.ForEach(_folder.GetFiles("before-upgrade-*"), file => file.LastWriteTimeUtc = DateTime.UnixEpoch);
        }
    }

    private async Task With(DatabaseOptions options, Func<InterviewDb, Task> work)
    {
        await using var services = Services(options);
        await using var db =
            await services.GetRequiredService<IDbContextFactory<InterviewDb>>().CreateDbContextAsync(Cancel);
        await work(db);
    }

    private async Task<string> LastMigration(DatabaseOptions options)
    {
        var last = "";
        await With(options, async db => last = (await db.Database.GetAppliedMigrationsAsync(Cancel)).Last());
        return last;
    }
}
