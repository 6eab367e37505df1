using Interview.Data.Backups;
using Interview.Data.Backups.Revocations;
using Interview.Data.Startup;

namespace Interview.Data;

/// <summary>Copies a database, also while the app uses it, and puts a copy back.</summary>
public static class DatabaseBackup
{
    private const string PartialFileSuffix = ".part";

    /// <summary>Writes a copy that holds all that is committed; under its name, it is always whole.</summary>
    /// <param name="database">Which database.</param>
    /// <param name="file">The new file; a relative path starts at the current folder.</param>
    /// <param name="cancel">Stops it; there is no copy then.</param>
    /// <returns>The full path of the copy.</returns>
    /// <exception cref="DatabaseUnavailableException">There is no copy; the message says why.</exception>
    public static async Task<string> Write(
        DatabaseOptions database, string file, CancellationToken cancel = default)
    {
        var copies = BackupProvider.Of(database);
        var target = Path.GetFullPath(file);
        if (Path.Exists(target))
        {
            throw new DatabaseUnavailableException($"'{target}' already exists: choose another name.");
        }

        try
        {
            PrivateFile.Create(target + PartialFileSuffix);
            await copies.Write(target + PartialFileSuffix, cancel);
            File.Move(target + PartialFileSuffix, target);
            await RecordBackup(copies, cancel);
            return target;
        }
        catch (Exception reason) when (DatabaseInitializer.FindStorageError(reason) is { } cause)
        {
            throw new DatabaseUnavailableException(
                $"{copies} cannot be copied to '{target}': {cause.Message.ReplaceLineEndings(" ")}", reason);
        }
        finally
        {
            if (File.Exists(target + PartialFileSuffix))
            {
                File.Delete(target + PartialFileSuffix);
            }
        }
    }

    /// <summary>Checks a copy, and puts it in the place of the database. The app must not run meanwhile.</summary>
    /// <remarks>It ends all sessions, and reapplies what was blocked, deleted, or revoked since the backup.</remarks>
    /// <param name="database">Which database.</param>
    /// <param name="file">The copy; a relative path starts at the current folder.</param>
    /// <param name="cancel">Stops it; the database is as it was then.</param>
    /// <returns>What the database holds now, and what the operator still has to do.</returns>
    /// <exception cref="DatabaseUnavailableException">The database is as it was; the message says why.</exception>
    public static async Task<RestoreResult> Restore(
        DatabaseOptions database, string file, CancellationToken cancel = default)
    {
        var copies = BackupProvider.Of(database);
        var replay = await RevocationReplay.Read(copies);
        return await replay.Apply(await Replace(copies, file, cancel), TimeProvider.System);
    }

    /// <summary>Moves a SQLite database to another file. The old one is deleted once the new one is whole.</summary>
    /// <param name="database">Where it will be.</param>
    /// <param name="old">Where it is.</param>
    /// <param name="cancel">Stops it; the database is where it was then.</param>
    /// <exception cref="DatabaseUnavailableException">The database is where it was; the message says why.</exception>
    public static async Task TakeOver(DatabaseOptions database, DatabaseOptions old, CancellationToken cancel = default)
    {
        var file = SqliteFile.Of(old);
        if (SqliteLockProbe.IsInUse(file))
        {
            throw new DatabaseUnavailableException($"'{file.Path}' is in use: stop the app that's running first.");
        }

        await Replace(BackupProvider.Of(database), file.Path, cancel);
        File.Delete(file.Path);
    }

    private static async Task<StoredData> Replace(BackupProvider copies, string file, CancellationToken cancel)
    {
        var copy = Path.GetFullPath(file);
        if (!File.Exists(copy))
        {
            throw new DatabaseUnavailableException($"There is no file '{copy}'.");
        }

        try
        {
            // Databases say less clearly that a file can't be read.
            await File.OpenRead(copy).DisposeAsync();
            return await copies.Restore(copy, cancel);
        }
        catch (Exception reason) when (DatabaseInitializer.FindStorageError(reason) is { } cause)
        {
            throw new DatabaseUnavailableException(
                $"'{copy}' cannot be restored to {copies}: {cause.Message.ReplaceLineEndings(" ")}", reason);
        }
    }

    private static async Task RecordBackup(BackupProvider copies, CancellationToken cancel)
    {
        try
        {
            await copies.RecordBackup(cancel);
        }
        catch (Exception reason) when (DatabaseInitializer.FindStorageError(reason) is not null)
        {
            // The copy is there and whole, also where operators can't be told of it.
        }
    }
}
