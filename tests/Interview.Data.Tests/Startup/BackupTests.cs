using Interview.Data.Operating;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Formats;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Startup;

public sealed class BackupTests(SqliteDatabase database) : IClassFixture<SqliteDatabase>
{
    private string Copy => Path.Combine(Path.GetDirectoryName(database.File)!, $"{Guid.NewGuid():n}.db");

    [Fact]
    public async Task A_copy_made_while_the_app_runs_is_whole()
    {
        var learner = await Learner.StartPractice(database);
        await learner.Answers(0, "1");
        var copy = Copy;

        await DatabaseBackup.Write(await database.Options(), copy, Learner.Cancel);

        await using var connection = new SqliteConnection($"Data Source={copy};Pooling=False");
        await connection.OpenAsync(Learner.Cancel);
        Assert.Equal("ok", await Scalar(connection, "PRAGMA integrity_check"));
        Assert.Equal(1L, await Scalar(connection, "SELECT count(*) FROM attempts"));
        Assert.False(File.Exists(copy + ".part"));
    }

    [Fact]
    public async Task Operators_learn_when_the_last_backup_was_made()
    {
        await using var other = new SqliteDatabase();
        await other.InitializeAsync();
        var operating = other.Services.GetRequiredService<OperatingData>();
        Assert.Null((await operating.Read(Learner.Cancel)).LastBackup);
        var before = DateTimeOffset.UtcNow;

        await DatabaseBackup.Write(await other.Options(), Copy, Learner.Cancel);

        var last = (await operating.Read(Learner.Cancel)).LastBackup;
        Assert.InRange(last!.Value, before, DateTimeOffset.UtcNow);
    }

    [Fact]
    public async Task A_database_that_is_not_there_is_named_and_leaves_no_file()
    {
        var missing = Path.GetFullPath("/nowhere/interview.db");
        var copy = Copy;

        var refusal = await Assert.ThrowsAsync<DatabaseUnavailableException>(() => DatabaseBackup.Write(
            new(DatabaseProvider.Sqlite, $"Data Source={missing}"), copy, Learner.Cancel));

        Assert.StartsWith($"'{missing}' cannot be copied", refusal.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.EnumerateFiles(Path.GetDirectoryName(copy)!, Path.GetFileName(copy) + "*"));
    }

    [Fact]
    public async Task A_restored_copy_takes_the_place_of_the_database_which_stays_beside_it()
    {
        await using var other = new SqliteDatabase();
        await other.InitializeAsync();
        var learner = await Learner.StartPractice(other);
        await learner.Answers(0, "1");
        var copy = await DatabaseBackup.Write(await other.Options(), Copy, Learner.Cancel);
        var target = await NewFile(other);

        var first = await DatabaseBackup.Restore(target, copy, Learner.Cancel);
        var second = await DatabaseBackup.Restore(target, copy, Learner.Cancel);

        Assert.Equal(new StoredData(Learners: 1, Answers: 1), first.Data);
        Assert.Equal(first.Data, second.Data);
        Assert.Equal(2, Directory.EnumerateFiles(Path.GetDirectoryName(target.DescribeLocation())!).Count());
        Assert.Single(Directory.EnumerateFiles(Path.GetDirectoryName(copy)!, Path.GetFileName(copy) + "*"));
    }

    [Theory, MemberData(nameof(DataFormat.Names), MemberType = typeof(DataFormat))]
    [Trait("Category", "Slow")]
    public async Task A_released_format_is_restored_with_its_own_tables_and_columns(string name)
    {
        const string Columns = """
            SELECT group_concat(tables.name || '.' || columns.name) || (SELECT count(*) FROM __EFMigrationsHistory)
            FROM (SELECT name FROM sqlite_schema ORDER BY name) AS tables, pragma_table_info(tables.name) AS columns
            """;
        var backup = Copy;
        File.Copy(new DataFormat(name).File, backup);
        var target = await NewFile(database);

        var result = await DatabaseBackup.Restore(target, backup, Learner.Cancel);

        await using var released = new SqliteConnection($"Data Source={backup};Pooling=False");
        await using var restored = new SqliteConnection($"{target.ConnectionString};Pooling=False");
        await released.OpenAsync(Learner.Cancel);
        await restored.OpenAsync(Learner.Cancel);
        Assert.Equal(await Scalar(released, Columns), await Scalar(restored, Columns));
        Assert.DoesNotContain(result.Warnings, line => line.Contains("SQLite Error", StringComparison.Ordinal));
    }

    [Fact]
    public async Task What_a_crash_left_in_the_write_ahead_log_counts_and_is_not_mixed_into_the_backup()
    {
        await using var crashed = new SqliteDatabase();
        await crashed.InitializeAsync();
        var deleted = await crashed.Visitors.Create(Learner.Cancel);
        var backup = await DatabaseBackup.Write(await crashed.Options(), Copy, Learner.Cancel);
        await crashed.Data.Delete(deleted, Learner.Cancel);
        await crashed.Visitors.Create(Learner.Cancel);
        var target = await NewFile(crashed);
        var file = target.DescribeLocation();
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        File.Copy(crashed.File, file);
        File.Copy($"{crashed.File}-wal", $"{file}-wal");

        var result = await DatabaseBackup.Restore(target, backup, Learner.Cancel);

        await using var restored = new SqliteConnection($"Data Source={file};Pooling=False");
        await using var previous = new SqliteConnection($"Data Source={result.PreviousFile};Pooling=False");
        await restored.OpenAsync(Learner.Cancel);
        await previous.OpenAsync(Learner.Cancel);
        Assert.Equal(0L, await Scalar(restored, "SELECT count(*) FROM users"));
        Assert.Equal(1L, await Scalar(previous, "SELECT count(*) FROM users"));
    }

    [Fact]
    public async Task A_database_in_use_is_not_replaced()
    {
        var copy = await DatabaseBackup.Write(await database.Options(), Copy, Learner.Cancel);
        await using var db = database.Context();
        await db.Database.OpenConnectionAsync(Learner.Cancel);

        var refusal = await Assert.ThrowsAsync<DatabaseUnavailableException>(
            async () => await DatabaseBackup.Restore(await database.Options(), copy, Learner.Cancel));

        Assert.EndsWith("is in use: stop the app first.", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_that_is_no_backup_replaces_nothing()
    {
        var notes = Copy;
        await File.WriteAllTextAsync(notes, new string('a', 5000), Learner.Cancel);
        var target = await NewFile(database);

        var refusal = await Assert.ThrowsAsync<DatabaseUnavailableException>(
            () => DatabaseBackup.Restore(target, notes, Learner.Cancel));

        Assert.StartsWith($"'{notes}' cannot be restored", refusal.Message, StringComparison.Ordinal);
        Assert.False(Path.Exists(target.DescribeLocation()));
    }

    /// <summary>Returns options for a database that doesn't exist yet, in a new folder.</summary>
    private static async Task<DatabaseOptions> NewFile(SqliteDatabase beside)
    {
        var folder = Path.GetDirectoryName((await beside.Options()).DescribeLocation())!;
        return new(DatabaseProvider.Sqlite, $"Data Source={Path.Combine(folder, $"{Guid.NewGuid():n}", "new.db")}");
    }

    private static async Task<object?> Scalar(SqliteConnection connection, string sql)
    {
        await using var command = new SqliteCommand(sql, connection);
        return await command.ExecuteScalarAsync(Learner.Cancel);
    }
}
