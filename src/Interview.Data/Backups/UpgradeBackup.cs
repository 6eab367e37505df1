using System.Globalization;

namespace Interview.Data.Backups;

/// <summary>Backs up the database before an upgrade. A repeatedly failing upgrade reuses its first backup.</summary>
/// <param name="from">The last migration applied so far.</param>
/// <param name="to">The target migration.</param>
internal sealed class UpgradeBackup(DatabaseOptions options, string from, string to, TimeProvider time)
{
    /// <summary>A marker file with this suffix stays next to the backup until the upgrade succeeds.</summary>
    public const string MarkerSuffix = ".pending";

    private const string Prefix = "before-upgrade-";

    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(10);

    private string? _firstBackup;

    private string Extension => options.Provider == DatabaseProvider.Sqlite ? "db" : "dump";

    /// <summary>Identifies the upgrade, because databases can share a backup folder.</summary>
    private string MarkerText => GetMarkerStart(options) + to;

    /// <summary>Returns the full path of the backups' folder, or null if backups are off.</summary>
    public static string? FindFolder(DatabaseOptions options)
    {
        var isSqlite = options.Provider == DatabaseProvider.Sqlite;
        var setting = options.BackupFolder ?? (isSqlite ? Path.GetDirectoryName(options.DescribeLocation()) : null);
        if (setting is null || setting.Equals(DatabaseOptions.NoBackup, StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        return Path.GetFullPath(setting, options.Folder);
    }

    /// <summary>Determines whether a backup is of another database, whose upgrade hasn't succeeded yet.</summary>
    public static bool IsPendingForOtherDatabase(DatabaseOptions options, string backup) =>
        File.Exists(backup + MarkerSuffix)
        && !File.ReadAllText(backup + MarkerSuffix).StartsWith(GetMarkerStart(options), StringComparison.Ordinal);

    /// <summary>Returns the path of the backup, or null if backups are off.</summary>
    /// <exception cref="DatabaseUnavailableException">The backup can't be written.</exception>
    public async Task<string?> GetOrCreate(CancellationToken cancel)
    {
        if (FindFolder(options) is not { } folder)
        {
            return null;
        }

        try
        {
            PrivateFile.CreateFolder(folder);
            _firstBackup = FindPending(folder);
            if (_firstBackup is not null)
            {
                return await RefreshIfStale(_firstBackup, cancel);
            }

            var now = time.GetUtcNow().ToString(AutomaticCopy.TimeFormat, CultureInfo.InvariantCulture);
            var name = $"{Prefix}{now}-{from}.{Extension}";
            _firstBackup = await DatabaseBackup.Write(options, Path.Combine(folder, name), cancel);
            await File.WriteAllTextAsync(_firstBackup + MarkerSuffix, MarkerText, cancel);
            return _firstBackup;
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

    /// <summary>Records that the upgrade has succeeded.</summary>
    public void Complete()
    {
        if (_firstBackup is not null)
        {
            File.Delete(_firstBackup + MarkerSuffix);
        }
    }

    private static string GetMarkerStart(DatabaseOptions options) => $"Upgrading {options.DescribeLocation()} to ";

    private string? FindPending(string folder) => Directory.EnumerateFiles(folder, $"{Prefix}*{MarkerSuffix}")
        .Where(marker => File.ReadAllText(marker) == MarkerText)
        .Select(marker => marker[..^MarkerSuffix.Length])
        .FirstOrDefault(File.Exists);

    /// <summary>Keeps a second, recent copy: the old version may have saved data since the first attempt.</summary>
    private async Task<string> RefreshIfStale(string firstBackup, CancellationToken cancel)
    {
        var isPartlyUpgraded = !firstBackup.EndsWith($"-{from}.{Extension}", StringComparison.Ordinal);
        var secondBackup = Path.ChangeExtension(firstBackup, $"retry.{Extension}");
        var latest = File.Exists(secondBackup) ? secondBackup : firstBackup;
        if (isPartlyUpgraded || time.GetUtcNow().UtcDateTime - File.GetLastWriteTimeUtc(latest) < MaxAge)
        {
            return latest;
        }

        File.Delete(secondBackup);
        return await DatabaseBackup.Write(options, secondBackup, cancel);
    }
}
