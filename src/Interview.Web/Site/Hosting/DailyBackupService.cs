using Interview.Data;
using Interview.Data.Backups;

namespace Interview.Web.Site.Hosting;

/// <summary>Writes one backup for each day in UTC, and deletes the oldest ones.</summary>
/// <remarks>It checks every hour whether today's file exists, so a restart or a failure doesn't skip a day.</remarks>
internal sealed partial class DailyBackupService(
    BackupSettings settings, DatabaseOptions database, TimeProvider time, ILogger<DailyBackupService> log)
    : PeriodicService(TimeSpan.FromHours(1), time)
{
    /// <summary>Soon enough that an operator sees the result while installing.</summary>
    protected override TimeSpan InitialDelay => TimeSpan.FromSeconds(10);

    private string Extension => database.Provider == DatabaseProvider.Sqlite ? "db" : "dump";

    /// <summary>Writes today's backup unless it exists. If that fails, all older backups stay.</summary>
    public async Task BackUpIfDue(CancellationToken cancel)
    {
        var name = $"{DailyBackupFiles.GetName(Time.GetUtcNow())}.{Extension}";
        var path = Path.Combine(settings.Folder, name);
        try
        {
            var folder = PrivateFile.CreateFolder(settings.Folder);
            DeleteAbandonedFiles(folder);
            var creation = await DatabaseBackup.FindCreation(database);
            var previousDatabaseBackups = creation is null
                ? []
                : DailyBackupFiles.ListBefore(settings.Folder, creation.At);
            if (previousDatabaseBackups.Count > 0)
            {
                LogDatabaseIsNew(previousDatabaseBackups[0].FullName);

                // The newest backup is the one that an operator restores, so it must not be an empty one.
                if (creation!.IsUnused)
                {
                    return;
                }
            }

            if (!File.Exists(path))
            {
                // Nodes that share the folder can get here at the same time, so each writes its own file.
                var temporary = await DatabaseBackup.Write(database, $"{path}.{Guid.NewGuid():n}.tmp", cancel);
                File.Move(temporary, path, overwrite: true);
                BackupWritten(path);
            }

            DeleteOldBackups(name, previousDatabaseBackups);
        }
        catch (Exception reason) when (
            reason is DatabaseUnavailableException or IOException or UnauthorizedAccessException)
        {
            // The base class would mistake a full backup disk for a database outage, and log nothing.
            LogFailure(reason);
        }
    }

    /// <inheritdoc/>
    protected override Task RunOnce(CancellationToken cancel) => BackUpIfDue(cancel);

    /// <inheritdoc/>
    protected override void LogFailure(Exception reason) => BackupFailed(reason.Message);

    private void DeleteOldBackups(string todaysName, List<FileInfo> previousDatabaseBackups)
    {
        // Today's file always stays, even if a wrong clock has left files with later dates.
        // So do an earlier database's backups, which may be all that's left of it.
        var expired = DailyBackupFiles.List(settings.Folder)
            .Where(file => file.Extension == $".{Extension}" && file.Name != todaysName)
            .ExceptBy(previousDatabaseBackups.Select(file => file.Name), file => file.Name, StringComparer.Ordinal)
            .Skip(settings.Keep - 1);
        foreach (var file in expired)
        {
            file.Delete();
        }
    }

    /// <summary>Cleans up after a crash. A recent file may be another node's backup in progress.</summary>
    private void DeleteAbandonedFiles(DirectoryInfo folder)
    {
        var cutoff = Time.GetUtcNow().UtcDateTime.AddDays(-1);
        foreach (var file in folder.GetFiles("daily-????-??-??.*.tmp*").Where(file => file.LastWriteTimeUtc < cutoff))
        {
            file.Delete();
        }
    }

    [LoggerMessage(LogLevel.Information, "The daily backup is in {Path}.")]
    private partial void BackupWritten(string path);

    [LoggerMessage(
        LogLevel.Warning,
        "The database is newer than the backup {Path}, so it may have replaced a lost one. Older backups are kept.",
        EventName = "DatabaseIsNew")]
    private partial void LogDatabaseIsNew(string path);

    [LoggerMessage(LogLevel.Error, "The daily backup failed; retrying in an hour. {Reason}")]
    private partial void BackupFailed(string reason);
}
