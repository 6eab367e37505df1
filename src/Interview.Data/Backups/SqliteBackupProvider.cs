using Interview.Data.Model;
using Interview.Data.Startup;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups;

/// <inheritdoc/>
internal sealed class SqliteBackupProvider(SqliteFile file) : BackupProvider
{
    /// <inheritdoc/>
    public override string ToString() => $"'{file.Path}'";

    /// <inheritdoc/>
    public override async Task Write(string copy, CancellationToken cancel)
    {
        await using var db = Open();
        if (!await IsIntact(db, cancel))
        {
            throw new DatabaseUnavailableException($"{this} is damaged, so a copy would be too: restore a backup.");
        }

        // This copies rows instead of pages, whose unused parts can hold deleted text. The copy has no WAL, so it's a
        // single file that also opens in a read-only folder.
        await db.Database.ExecuteSqlAsync($"VACUUM INTO {copy}", cancel);
    }

    /// <inheritdoc/>
    public override Task PrepareForRestore(CancellationToken cancel)
    {
        SqliteSwap.UndoUnfinished(file.Path);
        ThrowIfInUse();
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    /// <remarks>The previous database is kept next to the new one, as an <see cref="AutomaticCopy"/>.</remarks>
    public override async Task<T> Restore<T>(
        string copy, Func<InterviewDb, Task<T>> change, Action<RestoreStep> onStep, CancellationToken cancel)
    {
        if (Path.GetDirectoryName(file.Path) is { Length: > 0 } folder)
        {
            PrivateFile.CreateFolder(folder);
        }

        var swap = SqliteSwap.Of(file.Path, DateTimeOffset.UtcNow);
        try
        {
            PrivateFile.Create(swap.Staged);
            onStep(RestoreStep.Loading);
            Copy(new SqliteFile(copy, BuildUnpooledConnectionString(copy)), swap.Staged);
            onStep(RestoreStep.Loaded);
            var result = await CheckAndChange(swap.Staged, copy, change, cancel);

            // The app may have been started in the meantime.
            ThrowIfInUse();
            cancel.ThrowIfCancellationRequested();
            swap.SetLogsAside();
            onStep(RestoreStep.Swapping);
            PreviousFile = swap.Commit();
            onStep(RestoreStep.Swapped);
            return result;
        }
        finally
        {
            swap.UndoIfUnfinished();
        }
    }

    /// <inheritdoc/>
    public override InterviewDb Open() => SqliteDb.Open(file with { ConnectionString = file.UnpooledConnectionString });

    private static void Copy(SqliteFile from, string to)
    {
        using var database = new SqliteConnection(from.UnpooledConnectionString);
        using var copy = new SqliteConnection(BuildUnpooledConnectionString(to));
        database.Open();
        copy.Open();
        database.BackupDatabase(copy);
    }

    private static async Task<T> CheckAndChange<T>(
        string file, string name, Func<InterviewDb, Task<T>> change, CancellationToken cancel)
    {
        await using var db = SqliteDb.Open(new SqliteFile(file, BuildUnpooledConnectionString(file)));
        if (!await IsIntact(db, cancel))
        {
            throw new DatabaseUnavailableException($"'{name}' is damaged: use another backup.");
        }

        DatabaseInitializer.ThrowIfNewer($"'{name}'", await db.Database.GetAppliedMigrationsAsync(cancel), db);

        // Without a write-ahead log, the one file has everything that's committed.
        await db.Database.ExecuteSqlRawAsync("PRAGMA journal_mode = DELETE; PRAGMA foreign_keys = ON", cancel);
        await using var transaction = await db.Database.BeginTransactionAsync(cancel);
        var result = await change(db);
        await transaction.CommitAsync(cancel);
        return result;
    }

    private static async Task<bool> IsIntact(InterviewDb db, CancellationToken cancel)
    {
        await db.Database.OpenConnectionAsync(cancel);
        await using var command = db.Database.GetDbConnection().CreateCommand();
        command.CommandText = "PRAGMA integrity_check(1)";
        return await command.ExecuteScalarAsync(cancel) is "ok";
    }

    /// <summary>The probe also moves what a crash left in the write-ahead log into the database's own file.</summary>
    private void ThrowIfInUse()
    {
        if (SqliteLockProbe.IsInUse(file))
        {
            throw new DatabaseUnavailableException($"{this} is in use: stop the app first.");
        }
    }

    /// <summary>Disables pooling, so that the file is closed right after use.</summary>
    private static string BuildUnpooledConnectionString(string file) =>
        new SqliteConnectionStringBuilder { DataSource = file, Pooling = false }.ConnectionString;
}
