using System.Collections.Immutable;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>Seeks to any event of a timed run without replaying it from the start.</summary>
/// <typeparam name="TState">The state of one process.</typeparam>
/// <typeparam name="TMessage">The message type.</typeparam>
/// <remarks>Saves a copy of the run at regular intervals and replays from the preceding copy.</remarks>
public sealed class TimedCheckpoints<TState, TMessage>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    private readonly List<TimedRun<TState, TMessage>> _checkpoints;
    private readonly long _start;
    private readonly int _interval;

    /// <summary>Creates checkpoints that start from a copy of a run.</summary>
    /// <param name="every">The number of events between checkpoints; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="every"/> is less than 1.</exception>
    public TimedCheckpoints(TimedRun<TState, TMessage> run, int every)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(every, 1);
        _checkpoints = [run.Copy()];
        _start = run.Events;
        _interval = every;
    }

    /// <summary>
    /// Returns an independent copy of the run after a number of events, or at its end if it has fewer.
    /// </summary>
    /// <param name="events">The total event count; at least the initial run's count.</param>
    /// <exception cref="ArgumentOutOfRangeException">The event count precedes the first checkpoint.</exception>
    public TimedRun<TState, TMessage> After(long events)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(events, _start);
        var wanted = (events - _start) / _interval;
        while (_checkpoints.Count <= wanted)
        {
            var next = _checkpoints[^1].Copy();
            if (!TryStepTo(next, _start + ((long)_interval * _checkpoints.Count)))
            {
                break;
            }

            _checkpoints.Add(next);
        }

        var nearest = (int)Math.Min(wanted, _checkpoints.Count - 1);
        var run = _checkpoints[nearest].Copy();
        TryStepTo(run, events);
        return run;
    }

    /// <summary>Forks the run after a number of events, with a new seed and fault schedule.</summary>
    /// <param name="events">The total event count; at least the initial run's count.</param>
    /// <param name="seed">The random seed for the rest of the run.</param>
    /// <param name="faults">The faults in chronological order. Those before the fork are ignored.</param>
    /// <exception cref="ArgumentOutOfRangeException">The event count precedes the first checkpoint.</exception>
    public TimedRun<TState, TMessage> Fork(long events, ulong seed, ImmutableArray<ScheduledFault> faults) =>
        After(events).Fork(seed, faults);

    /// <summary>Advances a run to an event count, or returns false if it ends first.</summary>
    private static bool TryStepTo(TimedRun<TState, TMessage> run, long events)
    {
        while (run.Events < events)
        {
            if (!run.Step())
            {
                return false;
            }
        }

        return true;
    }
}
