using System.Text;
using Interview.Data.Startup;
using Interview.Data.Tests.Databases;
using Interview.Data.Writing;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Interview.Data.Tests.Startup;

/// <summary>What the bytes of SQLite's files hold.</summary>
public sealed class SqliteFileTests : IAsyncLifetime
{
    private const string Note = "I am interviewing elsewhere.";

    private readonly SqliteDatabase _database = new();

    private static CancellationToken Cancel => Learner.Cancel;

    public ValueTask InitializeAsync() => _database.InitializeAsync();

    public ValueTask DisposeAsync() => _database.DisposeAsync();

    [Fact]
    public async Task After_a_clean_stop_the_file_alone_has_everything()
    {
        await WriteNote();

        await Stop();

        Assert.True(HasNote(_database.File));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_read_that_keeps_changes_out_of_the_file_is_logged_once(bool stops)
    {
        var log = new LogLines<SqliteCheckpointService>();
        using var checkpoints = new SqliteCheckpointService(
            SqliteFile.Of(await _database.Options()), _database.Clock, log);
        await using var reader = new SqliteConnection($"Data Source={_database.File};Pooling=false");
        await reader.OpenAsync(Cancel);
        await using var read = new SqliteCommand("BEGIN; SELECT count(*) FROM users", reader);
        await read.ExecuteNonQueryAsync(Cancel);
        await WriteNote();
        await PeriodicServices.Run([checkpoints]);
        Assert.Empty(log.All);

        if (stops)
        {
            // A canceled token means that the host has no time left to wait for the read.
            await checkpoints.StopAsync(new CancellationToken(canceled: true));
        }
        else
        {
            _database.Clock.Advance(TimeSpan.FromMinutes(1));
            await PeriodicServices.Run([checkpoints, checkpoints]);
        }

        Assert.False(HasNote(_database.File));
        Assert.Equal(["A checkpoint failed, so the latest changes are only in the -wal file."], log.All);
    }

    [Fact]
    public async Task Deleted_text_is_in_neither_the_file_nor_its_log()
    {
        await _database.Data.Delete(await WriteNote(), Cancel);

        await Stop();

        Assert.False(HasNote(_database.File));
        Assert.False(HasNote($"{_database.File}-wal"));
    }

    [Fact]
    public async Task What_an_earlier_release_deleted_is_in_no_backup()
    {
        await WriteNote();
        DeleteAsEarlierRelease();

        var backup = await DatabaseBackup.Write(await _database.Options(), $"{_database.File}.backup", Cancel);

        Assert.False(HasNote(backup));
    }

    [Fact]
    public async Task What_an_earlier_release_deleted_is_erased_at_startup()
    {
        await WriteNote();
        DeleteAsEarlierRelease();

        await _database.Services.PrepareInterviewDatabase(Cancel);
        await Stop();

        Assert.False(HasNote(_database.File));
    }

    [Fact]
    public async Task The_writer_asks_macOS_to_flush_the_drive() => Assert.Equal(
        [1],
        await _database.Transactions.Run(
            db => db.Database.SqlQueryRaw<int>("PRAGMA fullfsync").ToListAsync(Cancel), Cancel));

    private static bool HasNote(string path)
    {
        if (!File.Exists(path))
        {
            return false;
        }

        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        using var reader = new StreamReader(file, Encoding.Latin1);
        return reader.ReadToEnd().Contains(Note, StringComparison.Ordinal);
    }

    private async Task<Guid> WriteNote()
    {
        var user = await _database.Visitors.Create(Cancel);
        await _database.Kept.SaveNote(user, "guide/replication/lag", Note, Cancel);
        return user;
    }

    private void DeleteAsEarlierRelease()
    {
        const string Delete = """
            PRAGMA secure_delete = OFF; PRAGMA user_version = 0; DELETE FROM kept_items; PRAGMA wal_checkpoint;
            """;
        using var connection = new SqliteConnection($"Data Source={_database.File};Pooling=false");
        connection.Open();
        using var command = new SqliteCommand(Delete, connection);
        command.ExecuteNonQuery();
        Assert.True(HasNote(_database.File));
    }

    private async Task Stop()
    {
        foreach (var service in _database.Services.GetServices<IHostedService>().Reverse())
        {
            await service.StopAsync(Cancel);
        }
    }
}
