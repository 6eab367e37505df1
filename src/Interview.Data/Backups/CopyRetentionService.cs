using Microsoft.Extensions.Logging;

namespace Interview.Data.Backups;

/// <summary>Deletes each <see cref="AutomaticCopy"/> once it has expired.</summary>
/// <remarks>
/// A wrong clock must not delete what a rollback needs. So a copy is announced one run before it can be deleted, which
/// gives a server that has just booted time to set its clock, and a later jump ahead doesn't count.
/// </remarks>
internal sealed partial class CopyRetentionService(
    AutomaticCopyFinder finder, TimeProvider time, ILogger<CopyRetentionService> log)
    : PeriodicService(TimeSpan.FromMinutes(10), time)
{
    private readonly DateTimeOffset _startedAt = time.GetUtcNow();
    private readonly long _startTimestamp = time.GetTimestamp();
    private readonly HashSet<AutomaticCopy> _announced = [];
    private readonly HashSet<AutomaticCopy> _undeletable = [];
    private readonly HashSet<string> _doubtful = [with(StringComparer.Ordinal)];

    /// <inheritdoc/>
    protected override TimeSpan InitialDelay => TimeSpan.FromSeconds(10);

    /// <inheritdoc/>
    protected override async Task RunOnce(CancellationToken cancel)
    {
        var copies = await finder.List(cancel);
        foreach (var copy in copies)
        {
            try
            {
                AnnounceOrDelete(copy);
            }
            catch (Exception reason) when (reason is IOException or UnauthorizedAccessException)
            {
                // The other copies can still be deleted, and one warning for this one is enough.
                if (_undeletable.Add(copy))
                {
                    CopyNotDeleted(copy.Path, reason.Message);
                }
            }
        }

        foreach (var path in finder.ListDoubtful(copies))
        {
            if (_doubtful.Add(path))
            {
                CopyUnrecognized(path);
            }
        }

        foreach (var file in finder.ListOrphanedDates())
        {
            file.Delete();
        }
    }

    [LoggerMessage(LogLevel.Warning, "Expired copies of the database weren't deleted; retrying in ten minutes.")]
    protected override partial void LogFailure(Exception reason);

    private void AnnounceOrDelete(AutomaticCopy copy)
    {
        var now = Time.GetUtcNow();
        var nowWithoutJumps = _startedAt + Time.GetElapsedTime(_startTimestamp);
        var expiresAt = copy.GetOrSetExpiry(now);
        if (_announced.Add(copy))
        {
            CopyExpires(copy.Path, expiresAt);
        }
        else if (expiresAt <= now && expiresAt <= nowWithoutJumps)
        {
            copy.Delete();
            CopyDeleted(copy.Path, AutomaticCopy.RetentionDays);
        }
    }

    [LoggerMessage(
        LogLevel.Information,
        "The app's copy of the database, {Path}, is due for deletion at {ExpiresAt:u}. To keep it, rename it.")]
    private partial void CopyExpires(string path, DateTimeOffset expiresAt);

    [LoggerMessage(LogLevel.Information, "Deleted the app's copy of the database, {Path}, after {Days} days.")]
    private partial void CopyDeleted(string path, int days);

    [LoggerMessage(
        LogLevel.Warning,
        "{Path} may be left from a restore, or may be your own copy, so it doesn't expire. Delete it or rename it.")]
    private partial void CopyUnrecognized(string path);

    [LoggerMessage(LogLevel.Warning, "The app's copy of the database, {Path}, can't be deleted. {Reason}")]
    private partial void CopyNotDeleted(string path, string reason);
}
