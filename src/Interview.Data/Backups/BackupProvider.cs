using Interview.Data.Model;
using Interview.Data.Startup;

namespace Interview.Data.Backups;

/// <summary>Creates and restores backups for one database provider.</summary>
internal abstract class BackupProvider
{
    /// <summary>The file in which the last restore kept the database that it replaced, if any.</summary>
    public string? PreviousFile { get; protected set; }

    public static BackupProvider Create(DatabaseOptions database) => database.Provider == DatabaseProvider.Sqlite
        ? new SqliteBackupProvider(SqliteFile.Of(database))
        : new PostgreSqlBackupProvider(PostgreSqlServer.Of(database.ConnectionString));

    /// <summary>Writes a backup to a new file, and verifies it by reading it back.</summary>
    public abstract Task Write(string copy, CancellationToken cancel);

    /// <summary>Records the new backup, so that operators can see it.</summary>
    public async Task RecordBackup(CancellationToken cancel)
    {
        await using var db = Open();
        await db.RecordBackup(cancel);
    }

    /// <summary>Checks that the app is stopped, and cleans up after a restore that was killed.</summary>
    /// <exception cref="DatabaseUnavailableException">The database is in use.</exception>
    public abstract Task PrepareForRestore(CancellationToken cancel);

    /// <summary>Verifies a backup, stages it, and then replaces the database with it in one atomic step.</summary>
    /// <param name="change">Changes the staged copy, in a transaction. If it throws, nothing is replaced.</param>
    /// <returns>The result of <paramref name="change"/>.</returns>
    public abstract Task<T> Restore<T>(
        string copy, Func<InterviewDb, Task<T>> change, Action<RestoreStep> onStep, CancellationToken cancel);

    /// <summary>Opens the database, without creating it.</summary>
    public abstract InterviewDb Open();
}
