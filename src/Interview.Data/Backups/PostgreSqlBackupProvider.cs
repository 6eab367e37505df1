using Interview.Data.Model;
using Interview.Data.Startup;
using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace Interview.Data.Backups;

/// <inheritdoc/>
internal sealed class PostgreSqlBackupProvider(PostgreSqlServer server) : BackupProvider
{
    /// <summary>
    /// A later version may have created tables that aren't in the backup. They would block restoring the others.
    /// </summary>
    private const string DropTablesSql =
        """
        DO $$
        DECLARE one record;
        BEGIN
            FOR one IN
                SELECT tablename FROM pg_tables WHERE schemaname = current_schema() AND tableowner = current_user
            LOOP
                EXECUTE format('DROP TABLE %I CASCADE', one.tablename);
            END LOOP;
        END $$
        """;

    /// <summary>Discards everything written to it.</summary>
    private static readonly string NullDevice = OperatingSystem.IsWindows() ? "NUL" : "/dev/null";

    private readonly PostgreSqlTools _programs = new(server);

    /// <inheritdoc/>
    public override string ToString() => server.ToString();

    /// <inheritdoc/>
    public override async Task Write(string copy, CancellationToken cancel)
    {
        await _programs.Run(
            "pg_dump", ["--format=custom", "--no-owner", "--no-privileges", $"--file={copy}"], cancel);

        // Converting the backup to a script, which is discarded, verifies the whole file.
        await _programs.Run("pg_restore", [$"--file={NullDevice}", copy], cancel);
    }

    /// <inheritdoc/>
    public override async Task PrepareForRestore(CancellationToken cancel)
    {
        await using var db = Open();
        var others = await db.Database.SqlQuery<int>(
            $"""
            SELECT count(*)::int AS "Value" FROM pg_stat_activity
            WHERE datname = current_database() AND usename = current_user AND pid <> pg_backend_pid()
            """).SingleAsync(cancel);
        if (others > 0)
        {
            throw new DatabaseUnavailableException(
                $"{server} is in use by {others} other connections: stop the app on every node first. "
                + "A pooler such as PgBouncer keeps connections open after that: stop it, too, and connect directly.");
        }
    }

    /// <inheritdoc/>
    /// <remarks>The staged copy is one transaction, which the server rolls back if the restore is killed.</remarks>
    public override async Task<T> Restore<T>(
        string copy, Func<InterviewDb, Task<T>> change, Action<RestoreStep> onStep, CancellationToken cancel)
    {
        await using var db = Open();
        DatabaseInitializer.ThrowIfNewer($"'{copy}'", await ReadMigrations(copy, cancel), db);

        db.Database.SetCommandTimeout(TimeSpan.Zero);
        await using var transaction = await db.Database.BeginTransactionAsync(cancel);
        await db.Database.ExecuteSqlRawAsync(DropTablesSql, cancel);
        var connection = (NpgsqlConnection)db.Database.GetDbConnection();
        await _programs.ReadScript(
            ["--no-owner", "--no-privileges", "--clean", "--if-exists", copy],
            script => RestoreScript.Run(script, connection, () => onStep(RestoreStep.Loading), cancel),
            cancel);
        onStep(RestoreStep.Loaded);
        var result = await change(db);
        onStep(RestoreStep.Swapping);
        await transaction.CommitAsync(cancel);
        onStep(RestoreStep.Swapped);
        return result;
    }

    /// <inheritdoc/>
    public override InterviewDb Open() => PostgreSqlDb.Open(server);

    private async Task<List<string>> ReadMigrations(string copy, CancellationToken cancel)
    {
        List<string> migrations = [];
        await _programs.ReadScript(
            ["--data-only", "--table=__EFMigrationsHistory", copy],
            async script => migrations = await RestoreScript.ReadFirstColumn(script, cancel),
            cancel);
        if (migrations.Count == 0)
        {
            throw new DatabaseUnavailableException($"'{copy}' isn't a backup of this app.");
        }

        return migrations;
    }
}
