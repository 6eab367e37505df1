using System.Globalization;

namespace Interview.Data.Backups;

/// <summary>A copy of the database that the app made unasked. It keeps people who are deleted later.</summary>
/// <remarks>
/// Its days count from when the app first sees it, because it may be from a release that never deleted copies. That
/// time is in a file next to it, which outlasts a restore and a move of the folder.
/// </remarks>
internal sealed record AutomaticCopy(string Path, DateTimeOffset MadeAt)
{
    public const int RetentionDays = 30;

    /// <summary>The time in a copy's name. An operator's own names are unlikely to have milliseconds.</summary>
    public const string TimeFormat = "yyyyMMdd-HHmmss-fff";

    public const string FirstSeenSuffix = ".first-seen";

    /// <summary>Parses a time in <see cref="TimeFormat"/>, or returns null.</summary>
    public static DateTimeOffset? ParseTime(string text)
    {
        var isTime = DateTimeOffset.TryParseExact(
            text, TimeFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time);
        return isTime ? time : null;
    }

    /// <summary>Returns when the copy expires. If it has no such time yet, its days start now.</summary>
    public DateTimeOffset GetOrSetExpiry(DateTimeOffset now)
    {
        var file = Path + FirstSeenSuffix;
        var firstSeen = File.Exists(file) ? ParseTime(File.ReadAllText(file)) : null;

        // Any other time came from a wrong clock.
        if (firstSeen >= MadeAt && firstSeen <= now)
        {
            return firstSeen.Value.AddDays(RetentionDays);
        }

        File.WriteAllText(file, now.ToString(TimeFormat, CultureInfo.InvariantCulture));
        return now.AddDays(RetentionDays);
    }

    /// <summary>Deletes the copy. The files that go with it are first, since only it leads to them.</summary>
    public void Delete()
    {
        foreach (var suffix in (string[])["-wal", "-journal", "-shm", UpgradeBackup.MarkerSuffix, "", FirstSeenSuffix])
        {
            File.Delete(Path + suffix);
        }
    }
}
