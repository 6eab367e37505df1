using Microsoft.Extensions.Logging;

namespace Interview.Data.Outages;

/// <summary>Keeps the <see cref="SiteHeartbeat"/> going while the app runs.</summary>
internal sealed partial class SiteHeartbeatService(
    SiteHeartbeat heartbeat, TimeProvider time, ILogger<SiteHeartbeatService> log)
    : PeriodicService(SiteHeartbeat.Interval, time)
{
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Until a new database has its first heartbeat, a crash leaves no gap to measure.</summary>
    protected override TimeSpan InitialDelay => TimeSpan.Zero;

    /// <inheritdoc/>
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        heartbeat.IsEnabled = true;
        return base.StartAsync(cancellationToken);
    }

    /// <inheritdoc/>
    /// <remarks>
    /// An idle site's last heartbeat can be an hour old, and a restart would count that as an outage.
    /// </remarks>
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        await heartbeat.Beat(cancellationToken).WaitAsync(ShutdownTimeout, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <inheritdoc/>
    protected override Task RunOnce(CancellationToken cancel) => heartbeat.BeatIfNeeded(cancel);

    [LoggerMessage(LogLevel.Warning, "The heartbeat failed; retrying in a few seconds.")]
    protected override partial void LogFailure(Exception reason);
}
