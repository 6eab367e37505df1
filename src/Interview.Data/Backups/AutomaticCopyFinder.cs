using System.Text.RegularExpressions;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups;

/// <summary>Finds the copies that upgrades and restores left behind. In doubt, a file is an operator's.</summary>
internal sealed partial class AutomaticCopyFinder(DatabaseOptions options, IDbContextFactory<InterviewDb> contexts)
{
    public async Task<List<AutomaticCopy>> List(CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var database = FindDatabaseFile();
        var migrations = db.Database.GetMigrations().ToList();
        var copies = new List<AutomaticCopy>();
        foreach (var file in ListFiles())
        {
            var madeAt = database is not null && file.FullName.StartsWith($"{database}.", StringComparison.Ordinal)
                ? await FindRestoreTime(db, file, suffix: file.FullName[database.Length..], cancel)
                : FindUpgradeTime(file, migrations);
            if (madeAt is not null)
            {
                copies.Add(new AutomaticCopy(file.FullName, madeAt.Value));
            }
        }

        return copies;
    }

    /// <summary>Lists the other files that are named after the database and a time, which may be anyone's.</summary>
    public IEnumerable<string> ListDoubtful(List<AutomaticCopy> known) =>
        from file in ListFiles()
        where Path.ChangeExtension(file.FullName, extension: null) == FindDatabaseFile()
        where TimeExtension().IsMatch(file.Extension) && !known.Exists(copy => copy.Path == file.FullName)
        select file.FullName;

    /// <summary>Lists the files that say when a copy was first seen, if it has since been renamed or deleted.</summary>
    public IEnumerable<FileInfo> ListOrphanedDates() =>
        from file in ListFiles()
        where file.Name.EndsWith(AutomaticCopy.FirstSeenSuffix, StringComparison.Ordinal)
        where !File.Exists(file.FullName[..^AutomaticCopy.FirstSeenSuffix.Length])
        where AutomaticCopy.ParseTime(File.ReadAllText(file.FullName)) is not null
        select file;

    private string? FindDatabaseFile() =>
        options.Provider == DatabaseProvider.Sqlite ? options.DescribeLocation() : null;

    private IEnumerable<FileInfo> ListFiles()
    {
        string?[] folders = [UpgradeBackup.FindFolder(options), Path.GetDirectoryName(FindDatabaseFile())];
        return folders.OfType<string>().Where(Directory.Exists)
            .SelectMany(folder => new DirectoryInfo(folder).GetFiles())
            .Where(file => file.LinkTarget is null)
            .DistinctBy(file => file.FullName, StringComparer.Ordinal);
    }

    private static async Task<DateTimeOffset?> FindRestoreTime(
        InterviewDb db, FileInfo file, string suffix, CancellationToken cancel)
    {
        // Up to release 1.3.0, a restore that was killed left this file.
        if (suffix == DatabaseBackup.PartialFileSuffix)
        {
            return GetWriteTime(file);
        }

        if (suffix.StartsWith(SqliteSwap.PreviousFileInfix, StringComparison.Ordinal))
        {
            return AutomaticCopy.ParseTime(suffix[SqliteSwap.PreviousFileInfix.Length..]);
        }

        return await UnlabeledRestoreCopies.FindTime(db, file, suffix, cancel);
    }

    private static DateTimeOffset GetWriteTime(FileInfo file) => new(file.LastWriteTimeUtc);

    [GeneratedRegex(
        @"^before-upgrade-(?<time>[0-9-]{19})-(?<from>\w+)(?<retry>\.retry)?\.(db|dump)(\.part)?$",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex UpgradeName();

    [GeneratedRegex(@"^\.[0-9]{8}-[0-9]{6}$", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex TimeExtension();

    private DateTimeOffset? FindUpgradeTime(FileInfo file, List<string> migrations)
    {
        var name = UpgradeName().Match(file.Name);
        var from = $"_{name.Groups["from"].Value}";
        if (!name.Success || !migrations.Exists(migration => migration.EndsWith(from, StringComparison.Ordinal)))
        {
            return null;
        }

        var firstBackup = Path.Combine(file.DirectoryName!, file.Name.Replace(".retry", "", StringComparison.Ordinal));
        if (UpgradeBackup.IsPendingForOtherDatabase(options, firstBackup))
        {
            return null;
        }

        // A retry's name has the time of the first attempt.
        return name.Groups["retry"].Success ? GetWriteTime(file) : AutomaticCopy.ParseTime(name.Groups["time"].Value);
    }
}
