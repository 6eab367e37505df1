using Microsoft.Extensions.Logging;

namespace Interview.Data.Outages;

/// <summary>Logs save delays, and gives back the time of those that no request has settled.</summary>
internal sealed partial class SaveDelayService(
    SaveDelayLog delays, SaveDelayCompensator compensator, TimeProvider time, ILogger<SaveDelayService> log)
    : PeriodicService(SiteHeartbeat.Interval, time)
{
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(5);

    private bool _wasFailing;

    /// <inheritdoc/>
    /// <remarks>The delays are only in memory, so this is the last chance to give them back.</remarks>
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        await CompensateAll(cancellationToken).WaitAsync(ShutdownTimeout, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <inheritdoc/>
    protected override async Task RunOnce(CancellationToken cancel)
    {
        LogNewFailure();
        foreach (var session in delays.ListSessions())
        {
            await WorkItem.Run(log, session, () => Compensate(session, cancel), cancel);
        }
    }

    [LoggerMessage(LogLevel.Warning, "Time lost to an outage couldn't be given back; retrying in a few seconds.")]
    protected override partial void LogFailure(Exception reason);

    [LoggerMessage(LogLevel.Warning, "Answers can't be saved: {Reason}")]
    private partial void SavesFail(string reason);

    private void LogNewFailure()
    {
        var failure = delays.FindFailure();
        if (failure is not null && !_wasFailing)
        {
            SavesFail(failure.Message);
        }

        _wasFailing = failure is not null;
    }

    private async Task Compensate(Guid session, CancellationToken cancel)
    {
        await compensator.CompensateEnded(session, cancel);
        await compensator.CompensateDue(session, cancel);
    }

    private async Task CompensateAll(CancellationToken cancel)
    {
        foreach (var session in delays.ListSessions())
        {
            await compensator.CompensateAll(session, cancel);
        }
    }
}
