using System.Globalization;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Site.Hosting;

/// <summary>The settings for daily backups.</summary>
/// <param name="Folder">The full path of their folder: <c>Backups:Folder</c>.</param>
/// <param name="Keep">How many to keep: <c>Backups:Keep</c>.</param>
internal sealed record BackupSettings(string Folder, int Keep)
{
    private const int DefaultKeep = 14;

    /// <summary>Reads the settings; null if daily backups are off.</summary>
    /// <exception cref="SettingException">A value is invalid.</exception>
    public static BackupSettings? Read(IConfiguration configuration)
    {
        var keep = ParseKeep(configuration["Backups:Keep"]);
        var folder = configuration["Backups:Folder"];
        return string.IsNullOrWhiteSpace(folder) ? null : new BackupSettings(configuration.ResolvePath(folder), keep);
    }

    private static int ParseKeep(string? text)
    {
        if (string.IsNullOrEmpty(text))
        {
            return DefaultKeep;
        }

        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var keep) && keep > 0)
        {
            return keep;
        }

        throw new SettingException($"Backups:Keep is \"{text}\"; it should be 1 or more, such as 14.");
    }
}
