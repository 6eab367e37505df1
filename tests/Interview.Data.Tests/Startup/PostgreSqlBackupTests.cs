using Interview.Data.Backups;
using Interview.Data.Operating;
using Interview.Data.Tests.Databases;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Interview.Data.Tests.Startup;

[Trait("Category", "External")]
public sealed class PostgreSqlBackupTests(PostgreSqlDatabase database, OwnServer server)
    : IClassFixture<PostgreSqlDatabase>, IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("interview-");

    private string Copy => Path.Combine(_folder.FullName, "interview.dump");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_copy_made_while_the_app_runs_can_be_restored_and_used()
    {
        var learner = await Learner.StartPractice(database);
        await learner.Answers(0, "1");
        await DatabaseBackup.Write(await database.Options(), Copy, Learner.Cancel);
        var figures = await database.Services.GetRequiredService<OperatingData>().Read(Learner.Cancel);
        Assert.InRange(figures.LastBackup!.Value, DateTimeOffset.UtcNow.AddMinutes(-5), DateTimeOffset.UtcNow);
        var target = new DatabaseOptions(DatabaseProvider.PostgreSQL, await server.CreateDatabase());

        var restored = await DatabaseBackup.Restore(target, Copy, Learner.Cancel);

        Assert.Equal(1, restored.Data.Answers);
        Assert.InRange(restored.Data.Learners, 1, long.MaxValue);
    }

    [Fact]
    public async Task A_port_in_the_host_name_is_used_for_the_backup()
    {
        var options = await database.Options();
        var connection = new NpgsqlConnectionStringBuilder(options.ConnectionString);
        connection.Host = $"{connection.Host}:{connection.Port}";

        await DatabaseBackup.Write(options with { ConnectionString = connection.ToString() }, Copy, Learner.Cancel);

        Assert.NotEqual(0, new FileInfo(Copy).Length);
    }

    [Fact]
    public async Task A_database_in_use_is_not_replaced()
    {
        await DatabaseBackup.Write(await database.Options(), Copy, Learner.Cancel);
        await using var db = database.Context();
        await db.Database.OpenConnectionAsync(Learner.Cancel);

        var refusal = await Assert.ThrowsAsync<DatabaseUnavailableException>(
            async () => await DatabaseBackup.Restore(await database.Options(), Copy, Learner.Cancel));

        Assert.Contains("stop the app on every node first", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("PgBouncer", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_script_of_a_newer_client_runs_on_an_older_server()
    {
        using var script = new StringReader(
            "\\restrict abc\nSET transaction_timeout = 0;\nCREATE TABLE notes (text text);\n"
            + "COPY notes (text) FROM stdin;\nCOMMIT;\n\\.\n\\unrestrict abc\n");
        await using var connection = new NpgsqlConnection($"{await server.CreateDatabase()};Pooling=false");
        await connection.OpenAsync(Learner.Cancel);

        await RestoreScript.Run(script, connection, () => { }, Learner.Cancel);

        await using var read = new NpgsqlCommand("SELECT text FROM notes", connection);
        Assert.Equal("COMMIT;", await read.ExecuteScalarAsync(Learner.Cancel));
    }

    [Fact]
    public async Task A_role_that_only_owns_its_database_restores_any_text_and_refuses_a_backup_that_is_cut_short()
    {
        const string Note = "Zoë 😀\t\\.\r\n\\.\nCOMMIT;\u0085 @name $$";
        var user = await database.Visitors.Create(Learner.Cancel);
        await database.Kept.SaveNote(user, "guide/a", Note, Learner.Cancel);
        await DatabaseBackup.Write(await database.Options(), Copy, Learner.Cancel);
        var target = new DatabaseOptions(DatabaseProvider.PostgreSQL, await CreateOwnedDatabase());
        await DatabaseBackup.Restore(target, Copy, Learner.Cancel);
        var bytes = await File.ReadAllBytesAsync(Copy, Learner.Cancel);
        await File.WriteAllBytesAsync(Copy, bytes[..^100], Learner.Cancel);

        var refusal = await Assert.ThrowsAsync<DatabaseUnavailableException>(
            () => DatabaseBackup.Restore(target, Copy, Learner.Cancel));

        Assert.StartsWith("pg_restore failed", refusal.Message, StringComparison.Ordinal);
        await using var source = database.Context();
        await using var restored = BackupProvider.Create(target).Open();
        var note = (await source.SavedItems.SingleAsync(Learner.Cancel)).Note;
        Assert.Contains("😀", note, StringComparison.Ordinal);
        Assert.Equal(note, (await restored.SavedItems.SingleAsync(Learner.Cancel)).Note);
    }

    [Fact]
    public async Task A_file_that_is_no_backup_replaces_nothing()
    {
        await File.WriteAllTextAsync(Copy, "notes", Learner.Cancel);
        var target = new DatabaseOptions(DatabaseProvider.PostgreSQL, await server.CreateDatabase());

        var refusal = await Assert.ThrowsAsync<DatabaseUnavailableException>(
            () => DatabaseBackup.Restore(target, Copy, Learner.Cancel));

        Assert.StartsWith("pg_restore failed", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_backup_from_a_later_client_is_refused_with_what_to_do()
    {
        // The header is "PGDMP", and then the major and minor version of the file's format.
        const int MinorVersionOffset = 6;
        await DatabaseBackup.Write(await database.Options(), Copy, Learner.Cancel);
        var bytes = await File.ReadAllBytesAsync(Copy, Learner.Cancel);
        bytes[MinorVersionOffset] = 99;
        await File.WriteAllBytesAsync(Copy, bytes, Learner.Cancel);
        var target = new DatabaseOptions(DatabaseProvider.PostgreSQL, await server.CreateDatabase());

        var refusal = await Assert.ThrowsAsync<DatabaseUnavailableException>(
            () => DatabaseBackup.Restore(target, Copy, Learner.Cancel));

        Assert.Contains("Restore it with the release that made it", refusal.Message, StringComparison.Ordinal);
    }

    /// <summary>Creates a role and its database as the manual does, and returns the connection string.</summary>
    private async Task<string> CreateOwnedDatabase()
    {
        var name = $"owner_{Guid.NewGuid():n}";
        await using var source = NpgsqlDataSource.Create(server.Connection("postgres"));
        await using var role = source.CreateCommand($"CREATE ROLE {name} LOGIN PASSWORD '{OwnServer.Password}'");
        await role.ExecuteNonQueryAsync(Learner.Cancel);
        await using var create = source.CreateCommand($"CREATE DATABASE {name} OWNER {name}");
        await create.ExecuteNonQueryAsync(Learner.Cancel);
        return $"{server.Connection(name)};Username={name}";
    }
}
