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
    private readonly Dictionary<int, Timer>[] _timers;
    private int _tickets;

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
        _tickets = other._tickets;
    }

    public TimerTable Copy() => new(this);

    /// <summary>Sets a timer.</summary>
    /// <returns>The ticket with which to queue it for that time, or 0 where an earlier entry will do.</returns>
    public int Set(int process, int number, long deadline)
    {
        ref var timer = ref CollectionsMarshal.GetValueRefOrAddDefault(_timers[process], number, out _);
        timer.IsSet = true;
        timer.Deadline = deadline;
        var hasEarlierEntry = timer.Ticket != 0 && timer.QueuedFor <= deadline;
        if (hasEarlierEntry)
        {
            return 0;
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
    /// Whether the timer fires now, and otherwise a time and a ticket with which to queue it again, or ticket 0.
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
        return (fires, 0, 0);
    }

    /// <summary>Returns the IDs of a process's pending timers.</summary>
    public IEnumerable<int> ListPending(int process) =>
        _timers[process].Where(timer => timer.Value.IsSet).Select(timer => timer.Key).Order();

    private int IssueTicket(ref Timer timer)
    {
        _tickets++;
        timer.Ticket = _tickets;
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
