namespace Interview.Web.Site.Hosting.Warmup;

/// <summary>Counts the requests and circuit events in progress, so that the warm-up can wait for them.</summary>
internal sealed class WarmupGate(TimeProvider time)
{
    /// <summary>A server that's never idle still needs its search index, so all waits together have a limit.</summary>
    public static readonly TimeSpan MaxTotalWait = TimeSpan.FromSeconds(15);

    private readonly Lock _lock = new();
    private TaskCompletionSource? _idle;
    private TimeSpan _waited;
    private int _active;

    /// <summary>Whether the warm-up is over, so that nothing needs to be counted.</summary>
    public bool IsComplete { get; private set; }

    public void Complete() => IsComplete = true;

    /// <summary>Holds back the warm-up until the work has ended.</summary>
    public async Task Track(Func<Task> work)
    {
        lock (_lock)
        {
            _active++;
            _idle ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
        }

        try
        {
            await work();
        }
        finally
        {
            lock (_lock)
            {
                _active--;
                if (_active == 0)
                {
                    _idle!.SetResult();
                    _idle = null;
                }
            }
        }
    }

    /// <summary>Waits until nothing is in progress, or the limit has been reached.</summary>
    public async Task WaitUntilIdle(CancellationToken cancel)
    {
        if (Volatile.Read(ref _idle) is { } idle && _waited < MaxTotalWait)
        {
            var start = time.GetTimestamp();
            await idle.Task.WaitAsync(MaxTotalWait - _waited, time, cancel)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _waited += time.GetElapsedTime(start);
        }

        cancel.ThrowIfCancellationRequested();
    }
}
