using Interview.Web.Shared.Scheduling;
using Microsoft.Extensions.Time.Testing;

namespace Interview.Web.UnitTests.Shared.Scheduling;

public sealed class ComputationSchedulerTests : IDisposable
{
    private static readonly Requester Ada = new("ada");

    private readonly FakeTimeProvider _time = new();
    private readonly ComputationScheduler _scheduler;
    private int _runs;

    public ComputationSchedulerTests()
    {
        _scheduler = new ComputationScheduler(slowSlots: 1, _time);
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory, InlineData(1, 1), InlineData(2, 1), InlineData(4, 2), InlineData(64, 4)]
    public void Long_jobs_leave_cores_for_the_pages(int cores, int slots) =>
        Assert.Equal(slots, ComputationScheduler.GetSlowSlots(cores));

    [Fact]
    public async Task Work_runs_off_the_thread_pool() =>
        Assert.False(await _scheduler.Run(Ada, () => Thread.CurrentThread.IsThreadPoolThread, Cancel));

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_preempted_job_restarts_and_its_partial_result_is_ignored(bool throws)
    {
        var heavy = await _scheduler.AcquireSlot(new("bob"), Cancel);
        _time.Advance(JobQueue.TimeSlice);
        var computation = CreateCached(stop =>
        {
            _runs++;
            _time.Advance(JobQueue.TimeSlice);
            return throws && stop.IsCancellationRequested ? throw new FormatException() : _runs;
        });

        var result = _scheduler.Run(Ada, computation, Cancel);
        Assert.Equal(1, await _scheduler.Run(Ada, () => _runs, Cancel));
        Assert.False(result.IsCompleted);
        heavy.Dispose();

        Assert.Equal(2, await result);
    }

    [Theory, InlineData(100, 1), InlineData(ComputationScheduler.MaxCacheBytes, 2)]
    public async Task Identical_jobs_run_once_if_their_result_fits_the_cache(long bytes, int runs)
    {
        var computation = CreateCached(_ => ++_runs) with { EstimateBytes = _ => bytes };

        await Task.WhenAll(_scheduler.Run(Ada, computation, Cancel), _scheduler.Run(Ada, computation, Cancel));

        Assert.Equal(runs, _runs);
        Assert.Equal(runs + 1, await _scheduler.Run(Ada, computation with { CacheKey = "other" }, Cancel));
    }

    [Fact]
    public async Task A_result_that_ran_out_of_time_is_returned_but_not_cached()
    {
        var limit = TimeSpan.FromSeconds(10);
        var computation = CreateCached(_ =>
        {
            _time.Advance(limit);
            return ++_runs;
        });

        Assert.Equal(1, await _scheduler.Run(Ada, computation with { TimeLimit = limit }, Cancel));
        Assert.Equal(2, await _scheduler.Run(Ada, computation, Cancel));
    }

    [Fact]
    public async Task Leaving_stops_the_running_job_drops_the_waiting_one_and_frees_both_places()
    {
        using var page = new CancellationTokenSource();
        using var never = new ManualResetEventSlim();
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var blocked = new Computation<bool>(stop => started.TrySetResult() && never.Wait(Timeout.Infinite, stop));
        var running = _scheduler.Run(Ada, blocked, page.Token);
        var waiting = _scheduler.Run(Ada, () => ++_runs, page.Token);
        await started.Task;

        await page.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        Assert.Equal(0, await _scheduler.Run(Ada, () => _runs, Cancel));
    }

    public void Dispose() => _scheduler.Dispose();

    private static Computation<int> CreateCached(Func<CancellationToken, int> work) =>
        new(work) { CacheKey = "key", EstimateBytes = _ => sizeof(int) };
}
