using System.Globalization;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Startup;

/// <summary>What surrounds the migrations of a database that has data: a backup before, and a line after.</summary>
internal sealed partial class DatabaseUpgrade(DatabaseOptions options, TimeProvider time, ILogger<DatabaseUpgrade> log)
{
    /// <summary>Backs the database up, migrates it, and logs it.</summary>
    /// <param name="from">The last migration that it has.</param>
    /// <param name="to">The last one that it gets.</param>
    /// <param name="migrate">Runs those in between.</param>
    /// <param name="cancel">Stops it.</param>
    /// <exception cref="DatabaseUnavailableException">There is no backup; the database is as it was.</exception>
    public async Task Run(string from, string to, Func<Task> migrate, CancellationToken cancel)
    {
        var (before, after) = (Name(from), Name(to));
        var backup = await BackUp(before, cancel);
        await migrate();
        if (backup is null)
        {
            LogWithoutBackup(before, after);
        }
        else
        {
            LogUpgraded(before, after, backup);
        }
    }

    private async Task<string?> BackUp(string migration, CancellationToken cancel)
    {
        var isSqlite = options.Provider == DatabaseProvider.Sqlite;
        var folder = options.BackupFolder ?? (isSqlite ? Path.GetDirectoryName(options.Place()) : null);
        if (folder is null || folder.Equals(DatabaseOptions.NoBackup, StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        var file = string.Create(
            CultureInfo.InvariantCulture,
            $"before-upgrade-{time.GetUtcNow():yyyyMMdd-HHmmss-fff}-{migration}.{(isSqlite ? "db" : "dump")}");
        try
        {
            var target = Directory.CreateDirectory(Path.GetFullPath(folder, options.Folder));
            return await DatabaseBackup.Write(options, Path.Combine(target.FullName, file), cancel);
        }
        catch (Exception reason) when (
            reason is DatabaseUnavailableException or IOException or UnauthorizedAccessException)
        {
            throw new DatabaseUnavailableException(
                $"The database wasn't upgraded, because its backup failed: {reason.Message.TrimEnd('.')}. "
                + "Set Database:BackupFolder to another folder, "
                + $"or to {DatabaseOptions.NoBackup} if you have a backup.",
                reason);
        }
    }

    /// <summary>A migration without its timestamp, which differs between the databases.</summary>
    private static string Name(string migration) => migration[(migration.IndexOf('_', StringComparison.Ordinal) + 1)..];

    [LoggerMessage(
        LogLevel.Information,
        "Database upgraded from {From} to {To}. The backup from before is {Backup}.",
        EventName = "DatabaseUpgraded")]
    private partial void LogUpgraded(string from, string to, string backup);

    [LoggerMessage(
        LogLevel.Warning,
        "Database upgraded from {From} to {To}, without a backup. With Database:BackupFolder, the app makes one first.",
        EventName = "DatabaseUpgradedWithoutBackup")]
    private partial void LogWithoutBackup(string from, string to);
}
