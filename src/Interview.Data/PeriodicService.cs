using Microsoft.Extensions.Hosting;

namespace Interview.Data;

/// <summary>A background service that runs at a fixed interval. A failed run is logged, and runs continue.</summary>
/// <param name="interval">The interval between the starts of runs. Runs never overlap.</param>
public abstract class PeriodicService(TimeSpan interval, TimeProvider time) : BackgroundService
{
    protected TimeProvider Time => time;

    /// <summary>The delay before the first run.</summary>
    protected virtual TimeSpan InitialDelay => interval;

    /// <summary>Performs one run of the periodic work.</summary>
    protected abstract Task RunOnce(CancellationToken cancel);

    /// <summary>Logs a failed run, including what's delayed and when it will be retried.</summary>
    protected abstract void LogFailure(Exception reason);

    /// <summary>Waits until the next run. Overrides may return early when there's work.</summary>
    protected virtual Task Wait(TimeSpan pause, CancellationToken cancel) => Task.Delay(pause, time, cancel);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var pause = InitialDelay;
        while (true)
        {
            await Wait(pause, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (stoppingToken.IsCancellationRequested)
            {
                return;
            }

            var start = time.GetTimestamp();
            try
            {
                await RunOnce(stoppingToken);
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception reason) when (DatabaseUnavailableException.IsOutage(reason))
            {
                // An outage is logged once elsewhere, instead of once per failed run.
            }
            catch (Exception reason)
            {
                LogFailure(reason);
            }

            var left = interval - time.GetElapsedTime(start);
            pause = left > TimeSpan.Zero ? left : TimeSpan.Zero;
        }
    }
}
