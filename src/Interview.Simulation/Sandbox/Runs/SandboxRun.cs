using Interview.Simulation.Sandbox.Systems;

namespace Interview.Simulation.Sandbox.Runs;

/// <summary>Simulates the network and clock for one run of a system, and stops at an invariant violation.</summary>
/// <remarks>
/// The library's TimedRun can't target one message or fire a timer early, and the sandbox needs both.
/// </remarks>
public sealed partial class SandboxRun
{
    private const int DelayMs = 1000;
    private const int MinLatencyMs = 100;
    private const int MaxLatencyMs = 160;

    private readonly SandboxPlan _plan;
    private readonly SandboxSystem _system;
    private readonly PriorityQueue<PendingEvent, long> _queue = new();
    private readonly List<PendingEvent>[] _timers;
    private readonly SandboxRandom[] _random;
    private readonly bool[] _down;
    private readonly bool[,] _cut;
    private int _sent;
    private int _queued;
    private bool _isStarted;

    public SandboxRun(SandboxPlan plan)
    {
        _plan = plan;
        _system = plan.System.Create(plan, this);
        var count = _system.Names.Count;
        _timers = new List<PendingEvent>[count];
        _random = new SandboxRandom[count];
        _down = new bool[count];
        _cut = new bool[count, count];
        for (var node = 0; node < count; node++)
        {
            _timers[node] = [];

            // Each process has its own generator, so removing a fault elsewhere doesn't change its random numbers.
            _random[node] = new SandboxRandom(((ulong)plan.Seed << 8) + (ulong)node);
        }
    }

    public int Now { get; private set; }

    /// <summary>How many events this instance has processed. A fork starts at zero.</summary>
    public int Steps { get; private set; }

    public SandboxViolation? Broken { get; private set; }

    /// <summary>Whether the run ends at its first violation, instead of going on to show the damage.</summary>
    public bool StopsAtViolation { get; init; } = true;

    internal bool IsUp(int node) => !_down[node];

    internal void Send(int from, int to, object message, int tag = 0)
    {
        var flight = new PendingEvent(_sent++, to, Now) { From = from, Message = message, Tag = tag };
        Schedule(flight, Now + _random[from].NextInclusive(MinLatencyMs, MaxLatencyMs));
        _flights?.Add(flight);
    }

    internal void SetTimer(int node, int timer, int shortestMs, int longestMs)
    {
        CancelTimer(node, timer);
        var set = new PendingEvent(timer, node, Now);
        _timers[node].Add(set);
        Schedule(set, Now + _random[node].NextInclusive(shortestMs, longestMs));
    }

    internal void CancelTimer(int node, int timer)
    {
        var timers = _timers[node];
        for (var index = timers.Count - 1; index >= 0; index--)
        {
            if (timers[index].Id == timer)
            {
                timers[index].End = Now;
                timers.RemoveAt(index);
            }
        }
    }

    internal void ReportViolation(string promise, string happens, string why) =>
        Broken ??= new(Now, promise, happens, why);

    /// <summary>Runs up to a time without recording.</summary>
    public SandboxRun RunUntil(int untilMs)
    {
        if (!_isStarted)
        {
            Start();
        }

        Advance(untilMs);
        return this;
    }

    /// <summary>Copies a run that hasn't recorded yet. The plan may differ only in acts that are still ahead.</summary>
    public SandboxRun Fork(SandboxPlan plan)
    {
        var fork = new SandboxRun(plan)
        {
            Now = Now,
            Broken = Broken,
            StopsAtViolation = StopsAtViolation,
            _isStarted = _isStarted,
            _sent = _sent,
            _queued = _queued,
            _appliedActions = _appliedActions,
            _leader = _leader,
            _caption = _caption,
        };
        fork._system.CopyFrom(_system);
        fork._leaderChanges.AddRange(_leaderChanges);
        _down.CopyTo(fork._down, 0);
        Array.Copy(_cut, fork._cut, _cut.Length);

        // A delayed message is in the queue twice, and a timer is also in its node's list. Each needs just one copy.
        var events = _queue.UnorderedItems.Select(item => item.Element).Distinct()
            .ToDictionary(pending => pending, pending => pending.Clone());
        fork._queue.EnqueueRange(_queue.UnorderedItems.Select(item => (events[item.Element], item.Priority)));
        for (var node = 0; node < _down.Length; node++)
        {
            fork._timers[node] = _timers[node].ConvertAll(timer => events[timer]);
            fork._random[node] = _random[node].Clone();
        }

        return fork;
    }

    private void Start()
    {
        _isStarted = true;
        for (var node = 0; node < _down.Length; node++)
        {
            _system.Start(node);
        }
    }

    private void Schedule(PendingEvent pending, int due)
    {
        pending.Due = due;

        // The upper half of the priority is the due time. The lower half breaks ties in the order of scheduling.
        _queue.Enqueue(pending, ((long)due << 32) + _queued++);
    }

    private void Advance(int untilMs)
    {
        while (Broken is null || !StopsAtViolation)
        {
            var actAt = _appliedActions < _plan.Acts.Length ? _plan.Acts[_appliedActions].AtMs : int.MaxValue;
            var nextAt = _queue.TryPeek(out var next, out var priority) ? (int)(priority >> 32) : int.MaxValue;
            if (Math.Min(actAt, nextAt) > untilMs)
            {
                Now = Math.Max(Now, untilMs);
                return;
            }

            Now = Math.Min(actAt, nextAt);
            if (actAt < nextAt)
            {
                Apply(_plan.Acts[_appliedActions++]);
                continue;
            }

            // Skip an event that was dropped or canceled, and the earlier queue entry of a delayed message.
            _queue.Dequeue();
            if (next!.End is null && next.Due == Now)
            {
                Dispatch(next);
            }
        }
    }

    private void Dispatch(PendingEvent pending)
    {
        Steps++;
        pending.End = Now;
        if (pending.Message is null)
        {
            _timers[pending.To].Remove(pending);
            _system.FireTimer(pending.To, pending.Id);
        }
        else if (IsUp(pending.To) && !_cut[pending.From, pending.To])
        {
            _system.Deliver(pending);
        }

        Record(pending.To);
    }

    private PendingEvent? FindNextTimer(int node) => _timers[node].MinBy(timer => timer.Due);
}
