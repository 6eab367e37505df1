using Interview.Playback.Stage;
using Interview.Questions;
using Interview.Web.Library.Search;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Site.Hosting;

/// <summary>Prepares everything that the first page doesn't need, as soon as the app is listening.</summary>
internal sealed class WarmupService(
    IServiceProvider services, IConfiguration configuration, IHostApplicationLifetime lifetime) : BackgroundService
{
    private readonly bool _isDisabled = configuration.LoadsContentOnDemand();

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (_isDisabled)
        {
            return;
        }

        var isListening = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var started = lifetime.ApplicationStarted.Register(isListening.SetResult);
        await isListening.Task.WaitAsync(stoppingToken);

        // A dedicated thread leaves the pool's few threads to the first requests.
        await Task.Factory.StartNew(
            () => Run(stoppingToken), stoppingToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }

    private void Run(CancellationToken cancel)
    {
        var bank = services.GetRequiredService<QuestionBank>();
        Action[] steps =
        [
            () => WarmUpInterviewer(bank),
            () => services.GetRequiredService<BankSearch>().Build(),
            () => CheckContent(bank),
            .. services.GetRequiredService<SituationRunCache>().ListWarmupSteps(bank),
            ReleaseMemory,
        ];
        foreach (var step in steps)
        {
            if (cancel.IsCancellationRequested)
            {
                return;
            }

            step();
        }
    }

    /// <summary>Training one interviewer loads the word vectors, intents, and code that all of them use.</summary>
    private static void WarmUpInterviewer(QuestionBank bank)
    {
        if (bank.Mocks.MinBy(mock => mock.Rank ?? int.MaxValue) is { } mostAsked)
        {
            bank.Scripts.GetScript(mostAsked).Learn();
        }
    }

    private void CheckContent(QuestionBank bank)
    {
        var counts = $"Questions: {bank.Questions.Length}. Quizzes: {bank.Quizzes.Length}.";
        var errors = bank.Faults.IsEmpty ? "No errors." : $"Errors, listed at /coverage: {bank.Faults.Length}.";
        configuration.PrintLine($"{counts} {errors}");
    }

    /// <summary>An idle app never triggers a full collection, so it would keep the garbage from parsing.</summary>
    private static void ReleaseMemory() =>
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
}
