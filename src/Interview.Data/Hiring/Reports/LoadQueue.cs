namespace Interview.Data.Hiring.Reports;

/// <summary>Runs one load at a time for each key, and hands its result to the requests that waited for it.</summary>
/// <typeparam name="T">What's loaded.</typeparam>
internal sealed class LoadQueue<T>
    where T : class
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Guid, Task<T?>> _latest = [];

    /// <summary>Waits for the key's earlier loads, and then loads. Their failures affect only them.</summary>
    /// <param name="load">Gets the latest result of the loads that it waited for, or null.</param>
    /// <param name="cancel">Ends only the wait.</param>
    public async Task<T> Run(Guid key, Func<T?, Task<T>> load, CancellationToken cancel)
    {
        var done = new TaskCompletionSource<T?>(TaskCreationOptions.RunContinuationsAsynchronously);
        Task<T?> earlier;
        lock (_lock)
        {
            earlier = _latest.GetValueOrDefault(key) ?? Task.FromResult<T?>(null);
            _latest[key] = done.Task;
        }

        T? result = null;
        try
        {
            result = await load(await earlier.WaitAsync(cancel));
            return result;
        }
        finally
        {
            // A canceled request leaves now, but keeps its place, so that no later one starts a second load.
            _ = Release(key, earlier, done, result);
        }
    }

    private async Task Release(Guid key, Task<T?> earlier, TaskCompletionSource<T?> done, T? result)
    {
        var earlierResult = await earlier;
        lock (_lock)
        {
            if (_latest[key] == done.Task)
            {
                _latest.Remove(key);
            }

            done.SetResult(result ?? earlierResult);
        }
    }
}
