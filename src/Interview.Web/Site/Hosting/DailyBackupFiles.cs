using System.Globalization;

namespace Interview.Web.Site.Hosting;

/// <summary>Names and finds the files of daily backups.</summary>
internal static class DailyBackupFiles
{
    /// <summary>Returns the name of a day's backup, without an extension. Names sort by date.</summary>
    public static string GetName(DateTimeOffset time) =>
        string.Create(CultureInfo.InvariantCulture, $"daily-{time.UtcDateTime:yyyy-MM-dd}");

    /// <summary>Lists the backups of either kind of database, newest first.</summary>
    public static List<FileInfo> List(string folder)
    {
        var directory = new DirectoryInfo(folder);
        if (!directory.Exists)
        {
            return [];
        }

        var files = directory
            .EnumerateFiles("daily-????-??-??.*", new EnumerationOptions { IgnoreInaccessible = true })
            .Where(file => file.Extension is ".db" or ".dump");
        return [.. files.OrderByDescending(file => file.Name, StringComparer.Ordinal)];
    }

    /// <summary>Lists the backups that predate a database, newest first. They belong to an earlier database.</summary>
    public static List<FileInfo> ListBefore(string folder, DateTimeOffset createdAt) =>
        List(folder).FindAll(file => IsBefore(file, createdAt));

    private static bool IsBefore(FileInfo file, DateTimeOffset time)
    {
        // Copying a file can change its timestamp, so the timestamp is used only if the name has the same date.
        var order = string.CompareOrdinal(Path.GetFileNameWithoutExtension(file.Name), GetName(time));
        if (order == 0)
        {
            return file.LastWriteTimeUtc < time.UtcDateTime;
        }

        return order < 0;
    }
}
