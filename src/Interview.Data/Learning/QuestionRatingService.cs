using Microsoft.Extensions.Logging;

namespace Interview.Data.Learning;

/// <summary>Recomputes question ratings daily.</summary>
internal sealed partial class QuestionRatingService(
    QuestionRatings ratings, TimeProvider time, ILogger<QuestionRatingService> log)
    : PeriodicService(TimeSpan.FromDays(1), time)
{
    /// <summary>A delay that avoids startup, but is short enough for an app that's restarted daily.</summary>
    protected override TimeSpan InitialDelay => TimeSpan.FromMinutes(30);

    /// <inheritdoc/>
    protected override Task RunOnce(CancellationToken cancel) => ratings.Rebuild(cancel);

    [LoggerMessage(LogLevel.Warning, "Question ratings couldn't be recalculated; retrying tomorrow.")]
    protected override partial void LogFailure(Exception reason);
}
