using System.Globalization;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups;

/// <summary>Recognizes the files that restores left behind up to release 1.2.0.</summary>
/// <remarks>
/// Operators give their own copies the same names, such as <c>interview.db.20270131-120000</c>, so the name proves
/// nothing. Restores before data format 5 weren't logged, and their files are never recognized.
/// </remarks>
internal static class UnlabeledRestoreCopies
{
    // https://sqlite.org/fileformat.html#file_format_version_numbers
    private const int WriteVersionOffset = 18;
    private const int RollbackJournal = 1;

    /// <summary>A restore is logged after it has reapplied deletions.</summary>
    private static readonly TimeSpan MaxLogDelay = TimeSpan.FromMinutes(1);

    /// <summary>Returns the time of the restore that left a file, or null if it may be an operator's.</summary>
    /// <param name="suffix">What follows the database's own name.</param>
    public static async Task<DateTimeOffset?> FindTime(
        InterviewDb db, FileInfo file, string suffix, CancellationToken cancel)
    {
        var isTime = DateTimeOffset.TryParseExact(
            suffix, "'.'yyyyMMdd-HHmmss", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time);

        // Copying the folder changes the date by which a file was recognized.
        if (isTime && File.Exists(file.FullName + AutomaticCopy.FirstSeenSuffix))
        {
            return time;
        }

        // A restore renamed the file within that second. A backup is written after its name was chosen.
        if (!isTime || file.LastWriteTimeUtc - time.UtcDateTime >= TimeSpan.FromSeconds(1))
        {
            return null;
        }

        var latest = time + MaxLogDelay;
        var isLogged = await RestoreLog.QueryTimes(db).AnyAsync(at => at >= time && at <= latest, cancel);
        return isLogged && HasLeftWalMode(file) ? time : null;
    }

    /// <summary>A restore takes the old file out of WAL mode, and copying it by hand doesn't.</summary>
    private static bool HasLeftWalMode(FileInfo file)
    {
        using var stream = file.Open(FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        stream.Position = WriteVersionOffset;
        return stream.ReadByte() == RollbackJournal;
    }
}
