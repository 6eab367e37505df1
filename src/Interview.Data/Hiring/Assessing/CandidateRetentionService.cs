using Microsoft.Extensions.Logging;

namespace Interview.Data.Hiring.Assessing;

/// <summary>Runs hourly and deletes candidates whose retention period has ended.</summary>
internal sealed partial class CandidateRetentionService(
    CandidateData data, TimeProvider time, ILogger<CandidateRetentionService> log)
    : PeriodicService(TimeSpan.FromHours(1), time)
{
    /// <inheritdoc/>
    protected override Task RunOnce(CancellationToken cancel) => data.DeleteDue(cancel);

    [LoggerMessage(LogLevel.Warning, "Expired candidate data couldn't be deleted; retrying in an hour.")]
    protected override partial void LogFailure(Exception reason);
}
