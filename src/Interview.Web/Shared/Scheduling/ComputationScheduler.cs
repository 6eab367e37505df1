using Microsoft.Extensions.Caching.Memory;

namespace Interview.Web.Shared.Scheduling;

/// <summary>Runs CPU-heavy work in the <see cref="JobQueue"/>'s order, and caches deterministic results.</summary>
/// <remarks>
/// A job must have no side effects, because a slow one may be canceled and restarted. If there's no room for a job, its
/// task fails immediately with a <see cref="QueueFullException"/>.
/// </remarks>
internal sealed class ComputationScheduler(int slowSlots, TimeProvider time) : IDisposable
{
    public const long MaxCacheBytes = 16 * 1024 * 1024;

    private const int BytesPerCacheEntry = 2048;

    private readonly JobQueue _queue = new(slowSlots, time);
    private readonly MemoryCache _results = new(new MemoryCacheOptions { SizeLimit = MaxCacheBytes });

    /// <summary>Half the cores, up to four, because a long job can use 200 MB.</summary>
    public static int GetSlowSlots(int cores) => Math.Clamp(cores / 2, 1, 4);

    /// <summary>Waits for a slot for small work that the caller does itself. Dispose the job to free it.</summary>
    public async Task<Job> AcquireSlot(Requester requester, CancellationToken cancel)
    {
        var job = _queue.Add(requester, preemption: null);
        try
        {
            await job.Started.Task.WaitAsync(cancel).ConfigureAwait(false);
            return job;
        }
        catch (OperationCanceledException)
        {
            job.Dispose();
            throw;
        }
    }

    /// <summary>Runs small work that can't be stopped once it has started.</summary>
    public async Task<T> Run<T>(Requester requester, Func<T> work, CancellationToken cancel)
    {
        using var job = await AcquireSlot(requester, cancel).ConfigureAwait(false);
        return await RunOnOwnThread(work, cancel).ConfigureAwait(false);
    }

    /// <summary>Runs work that may be long, unless its result is cached.</summary>
    public async Task<T> Run<T>(Requester requester, Computation<T> computation, CancellationToken cancel)
    {
        if (FindResult(computation) is T cached)
        {
            return cached;
        }

        using var preemption = new CancellationTokenSource();
        using var job = _queue.Add(requester, preemption);
        await job.Started.Task.WaitAsync(cancel).ConfigureAwait(false);
        var firstRun = RunOnOwnThread(() => Compute(computation, preemption.Token, cancel), cancel);
        await ((Task)firstRun).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!preemption.IsCancellationRequested)
        {
            return await firstRun.ConfigureAwait(false);
        }

        // A preempted run may have returned a partial result or thrown, so its outcome is ignored.
        _queue.Requeue(job);
        await job.Started.Task.WaitAsync(cancel).ConfigureAwait(false);
        return await RunOnOwnThread(() => Compute(computation, CancellationToken.None, cancel), cancel)
            .ConfigureAwait(false);
    }

    /// <summary>Returns the result, or a message for the visitor if the queue is full.</summary>
    public async Task<(T? Result, string? Problem)> TryRun<T>(
        Requester requester, Computation<T> computation, CancellationToken cancel)
        where T : class
    {
        try
        {
            return (await Run(requester, computation, cancel), null);
        }
        catch (QueueFullException exception)
        {
            return (null, exception.Message);
        }
    }

    public void Dispose() => _results.Dispose();

    /// <summary>Uses a dedicated thread, which leaves the thread pool free to serve pages.</summary>
    private static Task<T> RunOnOwnThread<T>(Func<T> work, CancellationToken cancel) => Task.Factory.StartNew(
        work,
        cancel,
        TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
        TaskScheduler.Default);

    private object? FindResult<T>(Computation<T> computation) =>
        computation.CacheKey is { } key ? _results.Get((typeof(T), key)) : null;

    private T Compute<T>(Computation<T> computation, CancellationToken preempted, CancellationToken cancel)
    {
        // An identical job may have finished while this one waited.
        if (FindResult(computation) is T cached)
        {
            return cached;
        }

        using var timeout = new CancellationTokenSource(computation.TimeLimit, time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, preempted, cancel);
        var result = computation.Work(stop.Token);
        if (!stop.IsCancellationRequested)
        {
            CacheResult(computation, result);
        }

        return result;
    }

    private void CacheResult<T>(Computation<T> computation, T result)
    {
        if (computation.CacheKey is { } key && computation.EstimateBytes(result) is { } bytes)
        {
            _results.Set((typeof(T), key), result, new MemoryCacheEntryOptions { Size = BytesPerCacheEntry + bytes });
        }
    }
}
