using Microsoft.Extensions.Logging;

namespace Interview.Data.Teams.Assessing;

/// <summary>Deletes candidates whose date has come, every hour.</summary>
internal sealed partial class DeletionRounds(CandidateData data, TimeProvider time, ILogger<DeletionRounds> log)
    : Rounds(TimeSpan.FromHours(1), time)
{
    /// <inheritdoc/>
    protected override Task Round(CancellationToken cancel) => data.DeleteDue(cancel);

    [LoggerMessage(LogLevel.Warning, "Candidates whose date has come are still there; it is tried again in an hour.")]
    protected override partial void LogFailure(Exception reason);
}
