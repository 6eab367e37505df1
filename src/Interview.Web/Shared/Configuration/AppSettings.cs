using System.Globalization;
using Interview.Data;

namespace Interview.Web.Shared.Configuration;

/// <summary>Reads the operator's settings, which are validated once at startup.</summary>
public static class AppSettings
{
    /// <summary>
    /// The key that a host program sets to choose the base folder for relative paths. The default is the app's folder.
    /// </summary>
    public const string FolderKey = "Interview:Folder";

    /// <summary>The full path of a file or folder that a setting names.</summary>
    internal static string ResolvePath(this IConfiguration configuration, string path) =>
        Path.GetFullPath(path, configuration.GetBaseFolder());

    /// <summary>The content folder: <c>Content:Path</c>.</summary>
    public static string GetContentFolder(this IConfiguration configuration)
    {
        var path = configuration["Content:Path"];
        if (string.IsNullOrWhiteSpace(path))
        {
            throw new SettingException("Content:Path is empty; set it to the folder that holds questions/.");
        }

        return configuration.ResolvePath(path);
    }

    /// <summary>Whether a setting that's off by default is enabled.</summary>
    internal static bool IsEnabled(this IConfiguration configuration, string key)
    {
        var text = configuration[key];
        if (string.IsNullOrEmpty(text))
        {
            return false;
        }

        if (!bool.TryParse(text, out var isOn))
        {
            throw new SettingException($"{key} is \"{text}\"; it can be true or false.");
        }

        return isOn;
    }

    /// <summary>Whether browsers use HTTPS for all subdomains, too: <c>Site:HstsIncludeSubDomains</c>.</summary>
    internal static bool HstsIncludesSubDomains(this IConfiguration configuration) =>
        configuration.IsEnabled("Site:HstsIncludeSubDomains");

    /// <summary>Whether content is parsed and indexed on first use, instead of right after startup.</summary>
    internal static bool LoadsContentOnDemand(this IConfiguration configuration) =>
        configuration.IsEnabled("Content:LoadOnDemand");

    /// <summary>
    /// How long visitors without an account are kept after they last added data, or null to keep them indefinitely:
    /// <c>Retention:VisitorDays</c>.
    /// </summary>
    internal static TimeSpan? GetVisitorRetention(this IConfiguration configuration)
    {
        var text = configuration["Retention:VisitorDays"];
        if (string.IsNullOrEmpty(text))
        {
            return null;
        }

        if (ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var days) && days > 0)
        {
            return TimeSpan.FromDays(days);
        }

        throw new SettingException(
            $"Retention:VisitorDays is \"{text}\"; it should be a number of days, such as 400.");
    }

    /// <summary>The database: <c>Database:Provider</c> and <c>ConnectionStrings:Interview</c>.</summary>
    public static DatabaseOptions GetDatabaseOptions(this IConfiguration configuration)
    {
        var name = configuration["Database:Provider"];
        if (!Enum.TryParse<DatabaseProvider>(name, ignoreCase: true, out var provider) || !Enum.IsDefined(provider))
        {
            throw new SettingException($"Database:Provider is \"{name}\"; it can be Sqlite or PostgreSQL.");
        }

        var connection = configuration.GetConnectionString("Interview");
        if (string.IsNullOrWhiteSpace(connection))
        {
            throw new SettingException("ConnectionStrings:Interview is empty; set it to the database to use.");
        }

        var backupFolder = configuration["Database:BackupFolder"];
        return new DatabaseOptions(provider, connection)
        {
            Folder = configuration.GetBaseFolder(),
            BackupFolder = string.IsNullOrEmpty(backupFolder) ? null : backupFolder,
        };
    }

    private static string GetBaseFolder(this IConfiguration configuration) =>
        configuration[FolderKey] ?? AppContext.BaseDirectory;
}
