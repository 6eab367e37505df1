using Interview.Simulation.Formulas.Resilience;
using Breaker = Interview.Simulation.Formulas.Resilience.CircuitBreaker;

namespace Interview.Simulation.Scenarios.CircuitBreaker;

/// <summary>Simulates two kinds of request that wait in one queue for one pool of threads.</summary>
/// <remarks>
/// Both kinds arrive at the same rate, in turns, and only one of them calls the dependency. A healthy request takes
/// 200 ms. A call that starts during the outage keeps its thread until it times out. Times are in microseconds, and the
/// outage starts at 0.
/// </remarks>
public sealed class SharedPoolRun
{
    public const long CallTime = 200_000;
    public const long SampleInterval = 250_000;

    /// <summary>The time of the first sample. By then, the pool has been serving healthy traffic.</summary>
    public const long FirstSampleAt = -4 * Second;

    private const long Second = 1_000_000;
    private const long TimeAfterRecovery = 5 * Second;
    private const long MinEnd = 20 * Second;

    /// <summary>A pool that's too small for healthy traffic never recovers, so the run has a limit.</summary>
    private const long MaxRecoveryTime = 60 * Second;

    private readonly int _rate;
    private readonly int _threads;
    private readonly long _outage;
    private readonly long _timeout;

    // Each kind of request takes a fixed time, so each queue is in the order in which its requests end.
    private readonly Queue<Request> _healthy = new();
    private readonly Queue<Request> _hung = new();

    private Breaker? _breaker;
    private long _now;

    // Requests are numbered as they arrive, so two numbers describe the queue. The even ones call the dependency.
    private long _nextToArrive;
    private long _nextToStart;

    /// <summary>Runs until the outage's effects are over.</summary>
    /// <param name="threads">The size of the pool, or 0 for no limit.</param>
    public SharedPoolRun(int rate, int threads, long outage, long timeout, Breaker? breaker)
    {
        _rate = rate;
        _threads = threads == 0 ? int.MaxValue : threads;
        _outage = outage;
        _timeout = timeout;
        _breaker = breaker;
        _now = FirstSampleAt - Second;
        _nextToArrive = _now / Second * 2 * rate;
        _nextToStart = _nextToArrive;
        End = outage + timeout + (breaker?.OpenFor ?? 0) + MaxRecoveryTime;
        Run();
    }

    public long End { get; private set; }

    /// <summary>The calls that reach the dependency during the outage.</summary>
    public int Failed { get; private set; }

    public int FailedProbes { get; private set; }

    public int ProbesSent { get; private set; }

    public int Refused { get; private set; }

    /// <summary>When the first call that started after the outage returns.</summary>
    public long? SucceedsAt { get; private set; }

    /// <summary>Each phase that the breaker enters. It starts out closed.</summary>
    public IList<(long At, BreakerPhase Phase)> PhaseChanges { get; } = [];

    /// <summary>How long at least one request is waiting for a thread, from time 0 on.</summary>
    public long StalledTime { get; private set; }

    public long? FirstStallAt { get; private set; }

    public long LastStallEnd { get; private set; }

    /// <summary>The pool at regular intervals, from <see cref="FirstSampleAt"/> on.</summary>
    public IList<PoolSample> Samples { get; } = [];

    private int Waiting => (int)(_nextToArrive - _nextToStart);

    private long NextArrival => _nextToArrive * Second / (2 * _rate);

    private bool HasRecovered => SucceedsAt is not null
        && _hung.Count == 0
        && Waiting == 0
        && _breaker is null or { Phase: BreakerPhase.Closed };

    private void Run()
    {
        while (_now < End)
        {
            AdvanceTo(Math.Min(Math.Min(End, NextArrival), Math.Min(FindNextEnd(_healthy), FindNextEnd(_hung))));
            Finish(_hung, succeeds: false);
            Finish(_healthy, succeeds: true);
            if (_now == NextArrival)
            {
                _nextToArrive++;
            }

            while (Waiting > 0 && _healthy.Count + _hung.Count < _threads)
            {
                Start(callsDependency: _nextToStart++ % 2 == 0);
            }

            if (HasRecovered)
            {
                End = Math.Min(End, Math.Max(MinEnd, _now + TimeAfterRecovery));
            }
        }
    }

    private static long FindNextEnd(Queue<Request> requests) =>
        requests.TryPeek(out var request) ? request.EndsAt : long.MaxValue;

    private void AdvanceTo(long time)
    {
        while (FirstSampleAt + (Samples.Count * SampleInterval) < time)
        {
            Samples.Add(new PoolSample(_hung.Count, _healthy.Count, Waiting));
        }

        if (Waiting > 0 && time > _now && _now >= 0)
        {
            StalledTime += time - _now;
            FirstStallAt ??= _now;
            LastStallEnd = time;
        }

        _now = time;
    }

    private void Start(bool callsDependency)
    {
        // Like the model without a pool, the breaker starts counting when the outage begins.
        if (!callsDependency || _now <= 0)
        {
            _healthy.Enqueue(new Request(_now + CallTime, IsCall: false, IsProbe: false));
            return;
        }

        if (_breaker?.Permits(_now) == false)
        {
            Refused++;
            return;
        }

        var isProbe = _breaker is { Phase: not BreakerPhase.Closed };
        SetBreaker(_breaker?.Begin(_now));
        ProbesSent += isProbe ? 1 : 0;
        if (_now > _outage)
        {
            _healthy.Enqueue(new Request(_now + CallTime, IsCall: true, isProbe));
            return;
        }

        Failed++;
        FailedProbes += isProbe ? 1 : 0;
        _hung.Enqueue(new Request(_now + _timeout, IsCall: true, isProbe));

        // Without a timeout, the call has already failed, and its thread is free for the next request.
        Finish(_hung, succeeds: false);
    }

    private void Finish(Queue<Request> requests, bool succeeds)
    {
        while (FindNextEnd(requests) <= _now)
        {
            var request = requests.Dequeue();
            if (request.IsCall && succeeds)
            {
                SucceedsAt ??= _now;
            }

            // A half-open breaker waits for its probe, and ignores the calls from before it opened.
            if (request.IsProbe || (request.IsCall && _breaker is { Phase: BreakerPhase.Closed }))
            {
                SetBreaker(_breaker!.End(_now, succeeds));
            }
        }
    }

    private void SetBreaker(Breaker? breaker)
    {
        if (breaker is not null && breaker.Phase != _breaker!.Phase)
        {
            PhaseChanges.Add((_now, breaker.Phase));
        }

        _breaker = breaker;
    }

    private readonly record struct Request(long EndsAt, bool IsCall, bool IsProbe);
}

/// <summary>The threads that wait for the dependency, the other busy threads, and the requests without one.</summary>
public sealed record PoolSample(int Hung, int Working, int Waiting);
