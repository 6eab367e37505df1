using Interview.Data.Backups;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Startup;

/// <summary>What surrounds the migrations of a database that has data: a backup before, and a line after.</summary>
internal sealed partial class DatabaseUpgrade(DatabaseOptions options, TimeProvider time, ILogger<DatabaseUpgrade> log)
{
    /// <summary>Backs the database up, migrates it, and logs it.</summary>
    /// <param name="from">The last migration that it has.</param>
    /// <param name="to">The last one that it gets.</param>
    /// <param name="migrate">Runs those in between.</param>
    /// <exception cref="DatabaseUnavailableException">There is no backup; the database is as it was.</exception>
    public async Task Run(string from, string to, Func<Task> migrate, CancellationToken cancel)
    {
        var (before, after) = (StripTimestamp(from), StripTimestamp(to));
        var backups = new UpgradeBackup(options, before, after, time);
        var backup = await backups.GetOrCreate(cancel);
        await migrate();
        backups.Complete();
        if (backup is null)
        {
            LogWithoutBackup(before, after);
        }
        else
        {
            LogUpgraded(before, after, backup);
        }
    }

    /// <summary>Removes a migration's timestamp, which differs between the databases.</summary>
    private static string StripTimestamp(string migration) =>
        migration[(migration.IndexOf('_', StringComparison.Ordinal) + 1)..];

    [LoggerMessage(
        LogLevel.Information,
        "Database upgraded from {From} to {To}. The pre-upgrade backup is {Backup}.",
        EventName = "DatabaseUpgraded")]
    private partial void LogUpgraded(string from, string to, string backup);

    [LoggerMessage(
        LogLevel.Warning,
        "Database upgraded from {From} to {To}, without a backup. With Database:BackupFolder, the app makes one first.",
        EventName = "DatabaseUpgradedWithoutBackup")]
    private partial void LogWithoutBackup(string from, string to);
}
