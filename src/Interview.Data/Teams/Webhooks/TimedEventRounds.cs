using Microsoft.Extensions.Logging;

namespace Interview.Data.Teams.Webhooks;

/// <summary>Looks every few seconds what the clock has ended.</summary>
internal sealed partial class TimedEventRounds(TimedEvents events, TimeProvider time, ILogger<TimedEventRounds> log)
    : Rounds(TimeSpan.FromSeconds(10), time)
{
    /// <inheritdoc/>
    protected override Task Round(CancellationToken cancel) => events.Tell(cancel);

    [LoggerMessage(LogLevel.Warning, "Events of hiring teams are late; it is tried again in a few seconds.")]
    protected override partial void LogFailure(Exception reason);
}
