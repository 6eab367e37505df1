using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Teams.Assessing;

/// <summary>Deletes candidates whose date has come, every hour.</summary>
internal sealed partial class DeletionRounds(CandidateData data, TimeProvider time, ILogger<DeletionRounds> log)
    : BackgroundService
{
    private static readonly TimeSpan Between = TimeSpan.FromHours(1);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Between, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await data.DeleteDue(stoppingToken);
            }
            catch (Exception reason) when (reason is not OperationCanceledException)
            {
                LogFailure(reason);
            }
        }
    }

    [LoggerMessage(LogLevel.Warning, "Candidates whose date has come are still there; it is tried again in an hour.")]
    private partial void LogFailure(Exception reason);
}
