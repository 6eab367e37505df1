using System.Globalization;

namespace Interview.Data.Backups;

/// <summary>Puts a staged file in a SQLite database's place with one rename, and keeps the old file.</summary>
/// <remarks>The staged file exists until that rename, so it marks a swap that has to be undone.</remarks>
/// <param name="Database">The database's file.</param>
/// <param name="Previous">The name that the old file gets, as an <see cref="AutomaticCopy"/>.</param>
internal sealed record SqliteSwap(string Database, string Previous)
{
    /// <summary>What comes between the database's name and the time, in the name of a replaced database.</summary>
    public const string PreviousFileInfix = ".before-restore-";

    private const string SharedMemorySuffix = "-shm";

    /// <summary>SQLite applies these files to whichever database has their name.</summary>
    private static readonly string[] LogSuffixes = ["-wal", "-journal"];

    public string Staged => Previous + DatabaseBackup.PartialFileSuffix;

    public static SqliteSwap Of(string database, DateTimeOffset now) => new(
        database, database + PreviousFileInfix + now.ToString(AutomaticCopy.TimeFormat, CultureInfo.InvariantCulture));

    /// <summary>Undoes the swaps of restores that were killed. Call it before opening the database.</summary>
    public static void UndoUnfinished(string database)
    {
        if (Path.GetDirectoryName(database) is not { } folder || !Directory.Exists(folder))
        {
            return;
        }

        var prefix = Path.GetFileName(database) + PreviousFileInfix;
        foreach (var staged in Directory.GetFiles(folder, $"{prefix}*{DatabaseBackup.PartialFileSuffix}"))
        {
            if (AutomaticCopy.ParseTime(Path.GetFileNameWithoutExtension(staged)[prefix.Length..]) is { } time)
            {
                Of(database, time).UndoIfUnfinished();
            }
        }
    }

    /// <summary>Moves the old file's logs out of the way. It has any only if SQLite couldn't write to it.</summary>
    public void SetLogsAside()
    {
        File.Delete(Database + SharedMemorySuffix);
        foreach (var suffix in LogSuffixes.Where(suffix => File.Exists(Database + suffix)))
        {
            if (File.Exists(Database))
            {
                File.Move(Database + suffix, Previous + suffix);
            }
            else
            {
                File.Delete(Database + suffix);
            }
        }
    }

    /// <summary>Renames the staged file, and returns the old one's new name, or null if there was none.</summary>
    public string? Commit()
    {
        if (!File.Exists(Database))
        {
            File.Move(Staged, Database);
            return null;
        }

        File.Replace(Staged, Database, Previous);
        return Previous;
    }

    /// <summary>Puts the old file's logs back, and deletes the staged file, unless the swap was committed.</summary>
    public void UndoIfUnfinished()
    {
        if (!File.Exists(Staged))
        {
            return;
        }

        // Just before the rename, the old file has both names. On Windows, it has only its new one.
        PutBack(suffix: "");
        foreach (var suffix in LogSuffixes)
        {
            PutBack(suffix);
            File.Delete(Staged + suffix);
        }

        File.Delete(Staged + SharedMemorySuffix);
        File.Delete(Staged);
    }

    private void PutBack(string suffix)
    {
        if (File.Exists(Previous + suffix) && !File.Exists(Database + suffix))
        {
            File.Move(Previous + suffix, Database + suffix);
        }

        File.Delete(Previous + suffix);
    }
}
