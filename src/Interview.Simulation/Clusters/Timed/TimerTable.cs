using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>The timers of all processes.</summary>
/// <remarks>
/// Postponing a timer, as each heartbeat does to an election timer, leaves its queue entry in place. If that entry is
/// dequeued early, it is requeued for the new deadline, so the queue holds about one entry per timer. A timer is
/// removed when its last entry is dequeued.
/// </remarks>
internal sealed class TimerTable
{
    /// <summary>Means that there's no queue entry. A ticket identifies a timer's current entry, from 1 up.</summary>
    private const int NoTicket = 0;

    private readonly Dictionary<int, Timer>[] _timers;
    private int _lastTicket;

    public TimerTable(int processes)
    {
        _timers = new Dictionary<int, Timer>[processes];
        for (var i = 0; i < processes; i++)
        {
            _timers[i] = [];
        }
    }

    private TimerTable(TimerTable other)
    {
        _timers = Array.ConvertAll(other._timers, timers => new Dictionary<int, Timer>(timers));
        _lastTicket = other._lastTicket;
    }

    public TimerTable Copy() => new(this);

    /// <summary>Sets a timer.</summary>
    /// <returns>The ticket for a new queue entry, or 0 if an existing entry is due by the deadline.</returns>
    public int Set(int process, int number, long deadline)
    {
        ref var timer = ref CollectionsMarshal.GetValueRefOrAddDefault(_timers[process], number, out _);
        timer.IsSet = true;
        timer.Deadline = deadline;
        var hasEarlierEntry = timer.Ticket != NoTicket && timer.QueuedFor <= deadline;
        if (hasEarlierEntry)
        {
            return NoTicket;
        }

        return IssueTicket(ref timer);
    }

    public void Cancel(int process, int number)
    {
        ref var timer = ref CollectionsMarshal.GetValueRefOrNullRef(_timers[process], number);
        if (Unsafe.IsNullRef(ref timer))
        {
            return;
        }

        timer.IsSet = false;
        if (timer.QueuedFor == TimedSurroundings.Never)
        {
            // It has no queue entry that would remove it later.
            _timers[process].Remove(number);
        }
    }

    public void CancelAll(int process)
    {
        foreach (var number in ListPending(process).ToArray())
        {
            Cancel(process, number);
        }
    }

    /// <summary>Handles a dequeued timer entry.</summary>
    /// <returns>
    /// Whether the timer fires now. For a postponed timer, also its new deadline and ticket; otherwise the ticket is 0.
    /// </returns>
    public (bool Fires, long Deadline, int Ticket) TakeOut(int process, int number, int ticket, long now)
    {
        ref var timer = ref CollectionsMarshal.GetValueRefOrNullRef(_timers[process], number);
        if (Unsafe.IsNullRef(ref timer) || timer.Ticket != ticket)
        {
            return default;
        }

        if (timer.IsSet && timer.Deadline > now)
        {
            return (false, timer.Deadline, IssueTicket(ref timer));
        }

        var fires = timer.IsSet;
        _timers[process].Remove(number);
        return (fires, 0, NoTicket);
    }

    /// <summary>Returns the IDs of a process's pending timers.</summary>
    public IEnumerable<int> ListPending(int process) =>
        _timers[process].Where(timer => timer.Value.IsSet).Select(timer => timer.Key).Order();

    private int IssueTicket(ref Timer timer)
    {
        _lastTicket++;
        timer.Ticket = _lastTicket;
        timer.QueuedFor = timer.Deadline;
        return timer.Ticket;
    }

    [StructLayout(LayoutKind.Auto)]
    private struct Timer
    {
        public bool IsSet;
        public long Deadline;
        public long QueuedFor;
        public int Ticket;
    }
}
