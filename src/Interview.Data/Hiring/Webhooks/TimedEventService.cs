using Microsoft.Extensions.Logging;

namespace Interview.Data.Hiring.Webhooks;

/// <summary>Checks for expired deadlines every few seconds.</summary>
internal sealed partial class TimedEventService(TimedEvents events, TimeProvider time, ILogger<TimedEventService> log)
    : PeriodicService(TimeSpan.FromSeconds(10), time)
{
    /// <inheritdoc/>
    protected override Task RunOnce(CancellationToken cancel) => events.PublishDue(cancel);

    [LoggerMessage(LogLevel.Warning, "Hiring team events are delayed; retrying in a few seconds.")]
    protected override partial void LogFailure(Exception reason);
}
