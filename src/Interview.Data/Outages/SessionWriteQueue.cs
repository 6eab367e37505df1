namespace Interview.Data.Outages;

/// <summary>Runs each session's writes one at a time, in order of arrival.</summary>
/// <remarks>
/// The database locks the session anyway. Waiting here instead holds no connection, and keeps a flood of requests from
/// looking like a slow database.
/// </remarks>
internal sealed class SessionWriteQueue
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Guid, Task> _lastWriteBySession = [];

    public async Task<T> Run<T>(Guid session, Func<Task<T>> write)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task previous;
        lock (_lock)
        {
            previous = _lastWriteBySession.GetValueOrDefault(session, Task.CompletedTask);
            _lastWriteBySession[session] = done.Task;
        }

        try
        {
            await previous;
            return await write();
        }
        finally
        {
            lock (_lock)
            {
                if (_lastWriteBySession[session] == done.Task)
                {
                    _lastWriteBySession.Remove(session);
                }
            }

            done.SetResult();
        }
    }
}
