using Interview.Data.Backups;
using Interview.Data.Backups.Revocations;
using Interview.Data.Startup;

namespace Interview.Data;

/// <summary>Creates and restores database backups. Backups can be taken while the app is running.</summary>
public static class DatabaseBackup
{
    internal const string PartialFileSuffix = ".part";

    /// <summary>Backs up all committed data. The file gets its final name only once it's complete.</summary>
    /// <param name="file">The new file; a relative path starts at the current folder.</param>
    /// <param name="cancel">Cancels the backup, leaving no file.</param>
    /// <returns>The full path of the copy.</returns>
    /// <exception cref="DatabaseUnavailableException">The backup failed.</exception>
    public static async Task<string> Write(
        DatabaseOptions database, string file, CancellationToken cancel = default)
    {
        var provider = BackupProvider.Create(database);
        var target = Path.GetFullPath(file);
        if (Path.Exists(target))
        {
            throw new DatabaseUnavailableException($"'{target}' already exists: choose another name.");
        }

        var partialFile = target + PartialFileSuffix;
        try
        {
            PrivateFile.Create(partialFile);
            await provider.Write(partialFile, cancel);
            File.Move(partialFile, target);
            await RecordBackup(provider, cancel);
            return target;
        }
        catch (Exception reason) when (DatabaseInitializer.FindStorageError(reason) is { } cause)
        {
            throw new DatabaseUnavailableException(
                $"{provider} cannot be copied to '{target}': {cause.Message.ReplaceLineEndings(" ")}", reason);
        }
        finally
        {
            if (File.Exists(partialFile))
            {
                File.Delete(partialFile);
            }
        }
    }

    /// <summary>Reads when a database was created, and whether anything has been saved in it.</summary>
    /// <returns>Null for a database that was already in use before data format 6.</returns>
    /// <exception cref="DatabaseUnavailableException">The database can't be read.</exception>
    public static async Task<DatabaseCreation?> FindCreation(DatabaseOptions database)
    {
        var provider = BackupProvider.Create(database);
        try
        {
            await using var db = provider.Open();
            var origin = await DatabaseOrigin.Find(db);
            if (origin is null)
            {
                return null;
            }

            return new DatabaseCreation(origin.CreatedAt, await DatabaseOrigin.IsUnused(db));
        }
        catch (Exception reason) when (DatabaseInitializer.FindStorageError(reason) is { } cause)
        {
            throw new DatabaseUnavailableException(
                $"{provider} cannot be read: {cause.Message.ReplaceLineEndings(" ")}", reason);
        }
    }

    /// <summary>Verifies a backup and replaces the database with it. The app must be stopped.</summary>
    /// <remarks>
    /// It ends all sessions, reapplies what was blocked, deleted, or revoked since the backup, and drops the messages
    /// that were delivered or canceled. All of that happens in a staged copy, which replaces the database in one step.
    /// </remarks>
    /// <param name="file">The copy; a relative path starts at the current folder.</param>
    /// <param name="cancel">Cancels the restore, leaving the database unchanged.</param>
    /// <returns>What the database holds now, and what the operator still has to do.</returns>
    /// <exception cref="DatabaseUnavailableException">The restore failed; the database is unchanged.</exception>
    public static Task<RestoreResult> Restore(
        DatabaseOptions database, string file, CancellationToken cancel = default) =>
        Restore(database, file, TimeProvider.System, onStep: _ => { }, cancel);

    /// <summary>Moves a SQLite database to another file, deleting the old file once the copy is verified.</summary>
    /// <param name="database">The destination.</param>
    /// <param name="old">The source.</param>
    /// <param name="cancel">Cancels the move, leaving the source in place.</param>
    /// <exception cref="DatabaseUnavailableException">The move failed; the source is unchanged.</exception>
    public static async Task MoveFile(DatabaseOptions database, DatabaseOptions old, CancellationToken cancel = default)
    {
        var file = SqliteFile.Of(old);
        if (SqliteLockProbe.IsInUse(file))
        {
            throw new DatabaseUnavailableException($"'{file.Path}' is in use: stop the app that's running first.");
        }

        var provider = BackupProvider.Create(database);
        await Replace(
            provider,
            file.Path,
            copy => provider.Restore(copy, db => StoredData.Count(db, cancel), onStep: _ => { }, cancel),
            cancel);
        File.Delete(file.Path);
    }

    /// <summary>Restores a backup, and reports each step as it's reached.</summary>
    internal static Task<RestoreResult> Restore(
        DatabaseOptions database, string file, TimeProvider time, Action<RestoreStep> onStep, CancellationToken cancel)
    {
        var provider = BackupProvider.Create(database);
        return Replace(provider, file, RestoreAndReplay, cancel);

        async Task<RestoreResult> RestoreAndReplay(string copy)
        {
            var replay = await RevocationReplay.Read(provider);
            var result = await provider.Restore(copy, db => replay.Apply(db, time, onStep), onStep, cancel);
            return result with { PreviousFile = provider.PreviousFile };
        }
    }

    private static async Task<T> Replace<T>(
        BackupProvider provider, string file, Func<string, Task<T>> restore, CancellationToken cancel)
    {
        var copy = Path.GetFullPath(file);
        if (!File.Exists(copy))
        {
            throw new DatabaseUnavailableException($"There is no file '{copy}'.");
        }

        try
        {
            // Open the file first, because the database's error for an unreadable file is less clear.
            await File.OpenRead(copy).DisposeAsync();
            await provider.PrepareForRestore(cancel);
            return await restore(copy);
        }
        catch (Exception reason) when (DatabaseInitializer.FindStorageError(reason) is { } cause)
        {
            throw new DatabaseUnavailableException(
                $"'{copy}' cannot be restored to {provider}: {cause.Message.ReplaceLineEndings(" ")}", reason);
        }
    }

    private static async Task RecordBackup(BackupProvider provider, CancellationToken cancel)
    {
        try
        {
            await provider.RecordBackup(cancel);
        }
        catch (Exception reason) when (DatabaseInitializer.FindStorageError(reason) is not null)
        {
            // The backup is complete, even if it can't be recorded for operators.
        }
    }
}
