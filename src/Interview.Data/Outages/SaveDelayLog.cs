namespace Interview.Data.Outages;

/// <summary>This node's save delays, in memory: those that continue, and those whose time is still owed.</summary>
/// <remarks>A session has at most one try at a time.</remarks>
public sealed class SaveDelayLog(TimeProvider time)
{
    /// <summary>Bounds the memory, at twice the open quizzes that a node is sized for.</summary>
    private const int MaxCount = 20_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<Guid, SaveStopwatch> _waiting = [];
    private readonly List<SaveDelay> _ended = [];

    /// <summary>Returns the error of a save that has been failing for long enough to be an outage, if any.</summary>
    internal SaveFailure? FindFailure()
    {
        lock (_lock)
        {
            var delayed = _waiting.Values
                .Where(stopwatch => !stopwatch.IsAbandoned && stopwatch.FindDelay() is not null)
                .ToList();
            if (delayed.Count == 0)
            {
                return null;
            }

            return delayed.Find(stopwatch => stopwatch.Failure is not null)?.Failure ?? SaveFailure.NoResponse;
        }
    }

    internal void BeginTry(Guid session)
    {
        lock (_lock)
        {
            if (_waiting.GetValueOrDefault(session) is { IsAbandoned: true })
            {
                End(session);
            }

            _waiting.TryAdd(session, new SaveStopwatch(session, time));
            _waiting[session].BeginTry();
        }
    }

    internal void RecordSuccess(Guid session, SaveKind kind)
    {
        lock (_lock)
        {
            if (kind == SaveKind.Answer || !_waiting[session].HasUnsavedAnswer)
            {
                End(session);
            }
        }
    }

    internal void RecordFailure(Guid session, SaveKind kind, SaveFailure failure)
    {
        lock (_lock)
        {
            _waiting[session].RecordFailure(failure);
            if (kind == SaveKind.Answer)
            {
                _waiting[session].HasUnsavedAnswer = true;
            }
        }
    }

    /// <summary>Ends a try, whatever its outcome. Only a session that has had a failure keeps waiting.</summary>
    internal void EndTry(Guid session)
    {
        lock (_lock)
        {
            if (!_waiting.TryGetValue(session, out var stopwatch))
            {
                return;
            }

            stopwatch.EndTry();
            if (stopwatch.Failure is null || _waiting.Count > MaxCount)
            {
                End(session);
            }
        }
    }

    /// <summary>Lists the sessions that have a delay.</summary>
    internal List<Guid> ListSessions()
    {
        lock (_lock)
        {
            foreach (var (session, _) in _waiting.Where(entry => entry.Value.IsAbandoned).ToList())
            {
                End(session);
            }

            var ongoing = _waiting.Where(entry => entry.Value.FindDelay() is not null).Select(entry => entry.Key);
            return [.. _ended.Select(delay => delay.Session).Union(ongoing)];
        }
    }

    internal SaveDelay? FindOngoing(Guid session)
    {
        lock (_lock)
        {
            return _waiting.GetValueOrDefault(session)?.FindDelay();
        }
    }

    /// <summary>Lists a session's delays that have ended, oldest first. Each stays until it's removed.</summary>
    internal List<SaveDelay> ListEnded(Guid session)
    {
        lock (_lock)
        {
            return _ended.FindAll(delay => delay.Session == session);
        }
    }

    internal void Remove(SaveDelay ended)
    {
        lock (_lock)
        {
            _ended.Remove(ended);
        }
    }

    private void End(Guid session)
    {
        _waiting.Remove(session, out var stopwatch);
        if (stopwatch!.FindDelay() is { } delay && _ended.Count < MaxCount)
        {
            _ended.Add(delay);
        }
    }
}
