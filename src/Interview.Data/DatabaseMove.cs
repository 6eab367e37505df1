using Interview.Data.Backups;
using Interview.Data.Model;
using Interview.Data.Startup;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data;

/// <summary>Copies an entire SQLite database into an empty PostgreSQL database.</summary>
public static class DatabaseMove
{
    /// <summary>PostgreSQL generates IDs from its own sequences, which must continue after the copied IDs.</summary>
    private const string AdvanceSequencesSql =
        """
        DO $$
        DECLARE one record;
        BEGIN
            FOR one IN
                SELECT table_name, column_name FROM information_schema.columns
                WHERE table_schema = current_schema() AND is_identity = 'YES'
            LOOP
                EXECUTE format(
                    'SELECT setval(pg_get_serial_sequence(%L, %L), max(%I)) FROM %I',
                    quote_ident(one.table_name), one.column_name, one.column_name, one.table_name);
            END LOOP;
        END $$;
        """;

    /// <summary>Copies all rows atomically. The SQLite database is left in place.</summary>
    /// <param name="source">The SQLite database.</param>
    /// <param name="connection">The PostgreSQL connection string.</param>
    /// <param name="cancel">Cancels the copy and rolls it back.</param>
    /// <returns>What was copied.</returns>
    /// <exception cref="DatabaseUnavailableException">Nothing was copied; the message says why.</exception>
    public static async Task<StoredData> Run(
        DatabaseOptions source, string connection, CancellationToken cancel = default)
    {
        if (source.Provider != DatabaseProvider.Sqlite)
        {
            throw new DatabaseUnavailableException(
                "This moves SQLite databases. To move a PostgreSQL database, use backup and restore.");
        }

        var file = SqliteFile.Of(source);
        var server = new DatabaseOptions(DatabaseProvider.PostgreSQL, connection);
        await using var services = new ServiceCollection().AddLogging().AddInterviewData(server).BuildServiceProvider();
        try
        {
            ThrowIfInUse(file);
            await using var from = SqliteDb.Open(file);
            await ThrowIfFormatDiffers(from, file, cancel);
            await using var to = await services.GetRequiredService<IDbContextFactory<InterviewDb>>()
                .CreateDbContextAsync(cancel);
            await ThrowIfNotEmpty(to, server, cancel);
            await services.PrepareInterviewDatabase(cancel);
            await CopyAll(from, to, cancel);
            return await StoredData.Count(to, cancel);
        }
        catch (Exception reason) when (DatabaseInitializer.FindStorageError(reason) is { } cause)
        {
            throw new DatabaseUnavailableException(
                $"'{file.Path}' cannot be moved to {server.DescribeLocation()}: "
                    + cause.Message.ReplaceLineEndings(" "),
                reason);
        }
    }

    private static void ThrowIfInUse(SqliteFile file)
    {
        if (!File.Exists(file.Path))
        {
            throw new DatabaseUnavailableException($"There is no database '{file.Path}'.");
        }

        if (SqliteLockProbe.IsInUse(file))
        {
            throw new DatabaseUnavailableException(
                $"'{file.Path}' is in use: stop the app first, or new answers won't be moved.");
        }
    }

    private static async Task ThrowIfFormatDiffers(InterviewDb db, SqliteFile file, CancellationToken cancel)
    {
        var applied = await db.Database.GetAppliedMigrationsAsync(cancel);
        if (!applied.SequenceEqual(db.Database.GetMigrations(), StringComparer.Ordinal))
        {
            throw new DatabaseUnavailableException(
                $"'{file.Path}' has the format of another version: start this version of the app with it once.");
        }
    }

    private static async Task ThrowIfNotEmpty(InterviewDb db, DatabaseOptions server, CancellationToken cancel)
    {
        var applied = await db.Database.GetAppliedMigrationsAsync(cancel);
        if (!applied.Any())
        {
            return;
        }

        var pending = await db.Database.GetPendingMigrationsAsync(cancel);
        if (pending.Any() || await HasRows(db, cancel))
        {
            throw new DatabaseUnavailableException(
                $"The database {server.DescribeLocation()} isn't empty: create a new one.");
        }
    }

    private static async Task<bool> HasRows(InterviewDb db, CancellationToken cancel)
    {
        // An earlier attempt may have made the tables, and recorded their origin and upgrade steps.
        var tables = TableCopier.CreateAll(db.Model)
            .Where(table => table is not (TableCopier<DatabaseOriginRow> or TableCopier<AppliedUpgradeRow>));
        foreach (var table in tables)
        {
            if (await table.Count(db, cancel) > 0)
            {
                return true;
            }
        }

        return false;
    }

    private static async Task CopyAll(InterviewDb from, InterviewDb to, CancellationToken cancel)
    {
        // The transaction blocks other writers until the copy is complete.
        await using var reading = await from.Database.BeginTransactionAsync(cancel);
        await using var writing = await to.Database.BeginTransactionAsync(cancel);

        // The copy continues the source's history, so it takes the source's origin and upgrade steps.
        await to.AppliedUpgrades.ExecuteDeleteAsync(cancel);
        await to.DatabaseOrigins.ExecuteDeleteAsync(cancel);
        foreach (var table in TableCopier.CreateAll(from.Model))
        {
            await table.Copy(from, to, cancel);
            var expected = await table.Count(from, cancel);
            var copied = await table.Count(to, cancel);
            if (copied != expected)
            {
                throw new DatabaseUnavailableException(
                    $"Only {copied} of {expected} rows of {table} were copied, so nothing was moved.");
            }
        }

        await to.Database.ExecuteSqlRawAsync(AdvanceSequencesSql, cancel);
        await writing.CommitAsync(cancel);
    }
}
