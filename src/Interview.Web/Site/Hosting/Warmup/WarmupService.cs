using Interview.Web.Shared.Configuration;

namespace Interview.Web.Site.Hosting.Warmup;

/// <summary>Runs <see cref="WarmupSteps"/> once the app is listening, whenever no request is waiting.</summary>
internal sealed partial class WarmupService(
    WarmupSteps steps,
    WarmupGate gate,
    IConfiguration configuration,
    IHostApplicationLifetime lifetime,
    ILogger<WarmupService> log) : BackgroundService
{
    private readonly bool _isDisabled = configuration.LoadsContentOnDemand();

    /// <summary>Uses the time until the database is open for the steps that don't need it.</summary>
    public void RunUntil(Task databaseTask)
    {
        if (_isDisabled)
        {
            return;
        }

        foreach (var step in steps.ListWithoutDatabase().TakeWhile(_ => !databaseTask.IsCompleted))
        {
            TryRun(step);
        }
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!_isDisabled)
        {
            var isListening = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            await using var started = lifetime.ApplicationStarted.Register(isListening.SetResult);
            await isListening.Task.WaitAsync(stoppingToken);

            // A dedicated thread leaves the pool's few threads to the first requests.
            await Task.Factory.StartNew(
                () => Run(stoppingToken), stoppingToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }

        gate.Complete();
    }

    private void Run(CancellationToken cancel)
    {
        foreach (var step in steps.ListAll(Yield))
        {
            Yield();
            TryRun(step);
        }

        void Yield() => gate.WaitUntilIdle(cancel).GetAwaiter().GetResult();
    }

    /// <summary>A step that fails, as in a database outage, must stop neither the others nor the app.</summary>
    private void TryRun(Action step)
    {
        try
        {
            step();
        }
        catch (Exception reason) when (reason is not OperationCanceledException)
        {
            LogFailure(reason);
        }
    }

    [LoggerMessage(LogLevel.Warning, "A step of the warm-up failed.")]
    private partial void LogFailure(Exception reason);
}
