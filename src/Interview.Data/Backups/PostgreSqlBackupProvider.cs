using Interview.Data.Model;
using Interview.Data.Startup;
using Microsoft.EntityFrameworkCore;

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

    /// <summary>The line that ends the rows of a <c>COPY</c> statement.</summary>
    private const string EndOfCopyData = @"\.";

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
    /// <remarks>
    /// Converting the backup to a script first verifies the whole file. The script runs in one transaction.
    /// </remarks>
    public override async Task<StoredData> Restore(string copy, CancellationToken cancel)
    {
        await using var db = PostgreSqlDb.Open(server);
        await ThrowIfInUse(db, cancel);
        var folder = Directory.CreateTempSubdirectory("interview-restore-");
        try
        {
            var script = Path.Combine(folder.FullName, "restore.sql");
            await _programs.Run(
                "pg_restore",
                ["--no-owner", "--no-privileges", "--clean", "--if-exists", $"--file={script}", copy],
                cancel);
            DatabaseInitializer.ThrowIfNewer($"'{copy}'", ReadMigrations(script, copy), db);
            await RestoreScript.AdaptForOlderServers(script, cancel);
            await _programs.Run(
                "psql",
                [
                    "--no-psqlrc", "--quiet", "--single-transaction", "--set=ON_ERROR_STOP=1",
                    $"--command={DropTablesSql}", $"--file={script}",
                ],
                cancel);
            return await StoredData.Count(db, cancel);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <inheritdoc/>
    public override InterviewDb Open() => PostgreSqlDb.Open(server);

    private async Task ThrowIfInUse(InterviewDb db, CancellationToken cancel)
    {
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

    /// <summary>Reads the migrations in a script from the first column of their table.</summary>
    private static List<string> ReadMigrations(string script, string copy)
    {
        var rows = File.ReadLines(script)
            .SkipWhile(line => !StartsMigrationRows(line))
            .Skip(1)
            .TakeWhile(line => line != EndOfCopyData)
            .Select(line => line.Split('\t')[0])
            .ToList();
        if (rows.Count == 0)
        {
            throw new DatabaseUnavailableException($"'{copy}' isn't a backup of this app.");
        }

        return rows;
    }

    private static bool StartsMigrationRows(string line) =>
        line.StartsWith("COPY ", StringComparison.Ordinal)
        && line.Contains("\"__EFMigrationsHistory\" (", StringComparison.Ordinal);
}
