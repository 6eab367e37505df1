namespace Interview.Simulation.Scenarios.KvCache;

/// <summary>Simulates LLM requests that are all queued at the start, and grow one token per running step.</summary>
/// <remarks>
/// When the next step doesn't fit, the most recently started request is preempted, as in vLLM: its tokens are dropped,
/// and it returns to the front of the queue. Whenever a request finishes, queued requests start if they fit.
/// </remarks>
public sealed class KvCacheModel
{
    internal const double SecondsPerStep = 0.02;

    /// <summary>The maximum number of tokens in a request, and so the size of a reservation.</summary>
    internal const int MaxRequestTokens = 8000;

    private readonly List<Request> _running = [];
    private readonly List<Request> _queue;
    private readonly int _maxRunning;
    private readonly int _tokensPerRequest;
    private int _cachedTokens;
    private int _pausedCount;

    public KvCacheModel(Settings settings)
    {
        Memory = settings.Whole(KvCacheScenario.Memory);
        var prompt = settings.Whole(KvCacheScenario.Prompt);
        _tokensPerRequest = prompt + settings.Whole(KvCacheScenario.Answer);
        _queue = [.. Enumerable.Range(0, settings.Whole(KvCacheScenario.Requests)).Select(_ => new Request(prompt))];
        _maxRunning = settings.Text(KvCacheScenario.Admission) switch
        {
            KvCacheScenario.Reserve => Memory / MaxRequestTokens,
            KvCacheScenario.Limit => settings.Whole(KvCacheScenario.Batch),
            _ => int.MaxValue,
        };
        Admit();
        while (_running.Count > 0)
        {
            Advance();
        }
    }

    public int Memory { get; }

    /// <summary>The cache before and after each change. It grows linearly between changes.</summary>
    public IList<CacheState> States { get; } = [];

    public int Steps { get; private set; }

    /// <summary>How many requests are preempted at least once.</summary>
    public int Preempted { get; private set; }

    /// <summary>The tokens that are dropped, and have to be computed again.</summary>
    public long Recomputed { get; private set; }

    /// <summary>The longest stall of any response, in steps.</summary>
    public int LongestPause { get; private set; }

    /// <summary>Runs until a request finishes or the cache fills, then admits or preempts requests.</summary>
    private void Advance()
    {
        // The request that started first is the longest.
        var steps = Math.Min(_tokensPerRequest - _running[0].Tokens, (Memory - _cachedTokens) / _running.Count);
        _running.ForEach(request => request.Tokens += steps);
        _cachedTokens += steps * _running.Count;
        Steps += steps;
        RecordState();
        if (_running[0].Tokens == _tokensPerRequest)
        {
            var finished = _running.RemoveAll(request => request.Tokens == _tokensPerRequest);
            _cachedTokens -= _tokensPerRequest * finished;
            Admit();
            return;
        }

        var victim = _running[^1];
        _running.RemoveAt(_running.Count - 1);
        _cachedTokens -= victim.Tokens;
        _pausedCount++;
        _queue.Insert(0, victim);
        if (victim.PausedAt is null)
        {
            Preempted++;
        }

        Recomputed += victim.Tokens;
        victim.PausedAt = Steps;
        RecordState();
    }

    private void Admit()
    {
        while (_queue.Count > 0 && CanStart(_queue[0]))
        {
            var next = _queue[0];
            _cachedTokens += next.Tokens;
            if (next.PausedAt is { } pausedAt)
            {
                LongestPause = Math.Max(LongestPause, Steps - pausedAt);
                _pausedCount--;
            }

            _queue.RemoveAt(0);
            _running.Add(next);
        }

        RecordState();
    }

    /// <summary>Determines whether a request fits, with room for one more token for each running request.</summary>
    private bool CanStart(Request request) =>
        _running.Count < _maxRunning && _cachedTokens + request.Tokens + _running.Count < Memory;

    private void RecordState() =>
        States.Add(new CacheState(Steps, _cachedTokens, _running.Count, _pausedCount, _queue.Count - _pausedCount));

    private sealed class Request(int tokens)
    {
        public int Tokens { get; set; } = tokens;

        /// <summary>The step in which the request was last preempted, or null if it never was.</summary>
        public int? PausedAt { get; set; }
    }
}

/// <summary>
/// The tokens in the cache after a step, and the requests that run, are preempted, or haven't started.
/// </summary>
public sealed record CacheState(int Step, int Tokens, int Running, int Paused, int Waiting)
{
    public double Seconds => Step * KvCacheModel.SecondsPerStep;
}
