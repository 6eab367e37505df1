using Interview.Data;
using Interview.Data.Accounts;
using Interview.Data.Drafts;
using Interview.Data.Presses;
using Interview.Data.Visitors;

namespace Interview.Web.Site.Hosting;

/// <summary>
/// Runs daily to delete expired sign-ins, drafts, and presses, as well as inactive visitors if the operator has set a
/// retention period.
/// </summary>
internal sealed partial class VisitorRetentionService(
    TimeSpan? idle,
    IdleVisitors visitors,
    SignIns signIns,
    FormDrafts drafts,
    PressLog presses,
    TimeProvider time,
    ILogger<VisitorRetentionService> log)
    : PeriodicService(TimeSpan.FromDays(1), time)
{
    /// <summary>The first run comes after startup, but soon enough for an app that's restarted daily.</summary>
    protected override TimeSpan InitialDelay => TimeSpan.FromMinutes(30);

    /// <inheritdoc/>
    protected override Task RunOnce(CancellationToken cancel) => DeleteExpired(cancel);

    /// <summary>Deletes what has expired, and visitors past the retention period.</summary>
    public async Task DeleteExpired(CancellationToken cancel)
    {
        await drafts.DeleteExpired(cancel);
        await presses.DeleteOld(cancel);
        var expired = await signIns.DeleteExpired(cancel);
        var deleted = 0;
        if (idle is { } limit)
        {
            deleted = await visitors.Delete(limit, cancel);
        }

        LogDeleted(deleted, expired);
    }

    [LoggerMessage(LogLevel.Information, "Deleted idle visitors: {Deleted}. Deleted expired sign-ins: {Expired}.")]
    private partial void LogDeleted(int deleted, int expired);

    [LoggerMessage(LogLevel.Warning, "Expired data couldn't be deleted; retrying tomorrow.")]
    protected override partial void LogFailure(Exception reason);
}
