using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>
/// The pending events of a timed run: in-flight messages, timers, and inputs held for paused processes.
/// </summary>
internal sealed class TimedAgenda<TMessage>
    where TMessage : IEquatable<TMessage>
{
    private readonly TimedOptions _options;
    private readonly TimedSurroundings _surroundings;
    private readonly TimedLinks _links;
    private readonly EventQueue<TMessage> _queue;
    private readonly TimerTable _timers;
    private readonly List<Pending<TMessage>>[] _deferred;
    private readonly Xoshiro256 _random;

    public TimedAgenda(TimedOptions options, TimedSurroundings surroundings, ulong seed)
    {
        _options = options;
        _surroundings = surroundings;
        _links = new(options);
        _queue = new();
        _timers = new(options.Processes);
        _random = new(seed);
        _deferred = new List<Pending<TMessage>>[options.Processes];
        for (var i = 0; i < _deferred.Length; i++)
        {
            _deferred[i] = [];
        }
    }

    private TimedAgenda(TimedAgenda<TMessage> other, TimedSurroundings surroundings, ulong? seed)
    {
        _options = other._options;
        _surroundings = surroundings;
        _links = other._links.Copy();
        _queue = other._queue.Copy();
        _timers = other._timers.Copy();
        _deferred = Array.ConvertAll(other._deferred, deferred => new List<Pending<TMessage>>(deferred));
        _random = seed is { } given ? new(given) : other._random.Copy();
    }

    public bool IsEmpty => _queue.IsEmpty;

    /// <summary>The time of the next queued event. The queue must not be empty.</summary>
    public long NextTime => _queue.NextTime;

    /// <summary>Copies the agenda for a forked run, optionally reseeding it.</summary>
    public TimedAgenda<TMessage> Copy(TimedSurroundings surroundings, ulong? seed) => new(this, surroundings, seed);

    public Pending<TMessage> Take() => _queue.Take();

    /// <summary>Queues a message and decides up front whether to drop or duplicate it.</summary>
    /// <param name="sending">The event that sends it, or -1.</param>
    public void Send(int from, int to, in TMessage message, int sending, long now)
    {
        var arrival = _links.Arrival(from, to, now, _random);
        var isLost = _surroundings.Cuts.IsCut(from, to) || Happens(_options.DropProbability);
        var hasCopy = Happens(_options.DuplicateProbability);
        _queue.Add(arrival, new(InputKind.Deliver, to, from, message, sending, isLost, hasCopy));
    }

    /// <summary>Queues a duplicate. On an ordered network, it arrives right after the original.</summary>
    public void Repeat(in Pending<TMessage> copy, long now)
    {
        if (_options.Network == Network.Ordered)
        {
            _queue.AddFirst(now, copy);
        }
        else
        {
            _queue.Add(_links.Arrival(copy.From, copy.Process, now, _random), copy);
        }
    }

    public void Set(int process, TimerRequest request, long now)
    {
        if (!request.IsSet)
        {
            _timers.Cancel(process, request.Timer);
            return;
        }

        var range = request.LongestMicroseconds - request.ShortestMicroseconds;
        var delay = request.ShortestMicroseconds;
        if (range != 0)
        {
            delay += _random.Below((int)range + 1);
        }

        var deadline = _surroundings.GetDeadline(process, now, delay);
        var ticket = _timers.Set(process, request.Timer, deadline);
        var needsQueueEntry = ticket != 0 && deadline != TimedSurroundings.Never;
        if (needsQueueEntry)
        {
            _queue.Add(
                deadline,
                new(InputKind.Timer, process, request.Timer, default!, ticket, IsLost: false, HasCopy: false));
        }
    }

    public void CancelTimers(int process) => _timers.CancelAll(process);

    /// <summary>Determines whether a dequeued timer fires, and requeues it if it was postponed.</summary>
    public bool Fires(in Pending<TMessage> pending, long now)
    {
        var timer = pending.From;
        var (fires, deadline, ticket) = _timers.TakeOut(pending.Process, timer, pending.Ticket, now);
        var isPostponed = ticket != 0;
        if (isPostponed)
        {
            _queue.Add(deadline, pending with { Ticket = ticket });
        }

        return fires;
    }

    /// <summary>Holds an input until its paused process resumes.</summary>
    public void Hold(in Pending<TMessage> pending) => _deferred[pending.Process].Add(pending);

    /// <summary>
    /// Moves a process's held inputs to the front of the queue. If it has crashed, the messages are dropped on arrival.
    /// </summary>
    public void Release(int process, long now)
    {
        var deferred = _deferred[process];
        for (var i = deferred.Count - 1; i >= 0; i--)
        {
            _queue.AddFirst(now, deferred[i]);
        }

        deferred.Clear();
    }

    /// <summary>Copies in-flight messages and pending timers into an untimed state.</summary>
    public void CopyTo<TState>(ClusterDraft<TState, TMessage> draft)
        where TState : IEquatable<TState>
    {
        foreach (var pending in _deferred.SelectMany(deferred => deferred).Concat(_queue.InOrder()))
        {
            if (pending.Kind == InputKind.Deliver)
            {
                draft.Send(pending.From, pending.Process, pending.Message);
            }
        }

        for (var i = 0; i < _deferred.Length; i++)
        {
            foreach (var timer in _timers.ListPending(i))
            {
                draft.Set(new SetTimer(i, timer), isSet: true);
            }
        }
    }

    private bool Happens(double probability) => probability > 0 && _random.NextDouble() < probability;
}
