using Microsoft.Extensions.Logging;

namespace Interview.Data.Outages;

/// <summary>Keeps the <see cref="SiteHeartbeat"/> going while the app runs.</summary>
internal sealed partial class SiteHeartbeatService(
    SiteHeartbeat heartbeat, TimeProvider time, ILogger<SiteHeartbeatService> log)
    : PeriodicService(SiteHeartbeat.Interval, time)
{
    /// <inheritdoc/>
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        heartbeat.IsEnabled = true;
        return base.StartAsync(cancellationToken);
    }

    /// <inheritdoc/>
    protected override Task RunOnce(CancellationToken cancel) => heartbeat.Beat(cancel);

    [LoggerMessage(LogLevel.Warning, "The heartbeat failed; retrying in a few seconds.")]
    protected override partial void LogFailure(Exception reason);
}
