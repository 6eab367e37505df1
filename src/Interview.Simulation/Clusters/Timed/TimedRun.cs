using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>A deterministic simulation of a cluster in virtual time, processing events chronologically.</summary>
/// <typeparam name="TState">The state of one process.</typeparam>
/// <typeparam name="TMessage">The message type.</typeparam>
/// <remarks>
/// A discrete-event simulation (A. Law, "Simulation Modeling and Analysis", chapter 1): handlers take no time, while
/// messages and timers do. The same node, options, and seed give the same run on every machine. Instances aren't
/// thread-safe.
/// </remarks>
public sealed class TimedRun<TState, TMessage>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    private readonly TimedOptions _options;
    private readonly TimedSurroundings _surroundings;
    private readonly TimedAgenda<TMessage> _agenda;
    private readonly TimedProcesses<TState, TMessage> _processes;
    private readonly TimedRecorder<TState, TMessage>? _recorder;
    private int _nextFault;

    /// <summary>Starts every process at time 0.</summary>
    /// <param name="node">The protocol logic that every process runs.</param>
    /// <param name="options">The cluster, its network and its faults.</param>
    /// <param name="seed">The random seed for latencies, losses, and timeouts.</param>
    /// <param name="kept">What to record.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number in the options is out of range.</exception>
    public TimedRun(
        INode<TState, TMessage> node, TimedOptions options, ulong seed, TimedRecordings kept = TimedRecordings.None)
    {
        options.Check();
        _options = options;
        _surroundings = new(options);
        _agenda = new(options, _surroundings, seed);
        _recorder = kept == TimedRecordings.None ? null : new(node, options, kept);
        _recorder?.Time(0);
        _processes = new(node, options.Processes, _surroundings, _agenda, _recorder);
    }

    private TimedRun(TimedRun<TState, TMessage> other, ulong? seed, ImmutableArray<ScheduledFault>? faults)
    {
        Now = other.Now;
        Events = other.Events;
        if (faults is { } newFaults)
        {
            _options = other._options with { Faults = newFaults };
            _options.Check();
            _nextFault = newFaults.Count(fault => fault.AtMicroseconds < Now);
        }
        else
        {
            _options = other._options;
            _nextFault = other._nextFault;
        }

        _surroundings = other._surroundings.Copy();
        _agenda = other._agenda.Copy(_surroundings, seed);
        _recorder = other._recorder?.Copy();
        _processes = other._processes.Copy(_surroundings, _agenda, _recorder);
    }

    /// <summary>
    /// The current virtual time in microseconds: that of the last event, or the time passed to <see cref="RunUntil"/>.
    /// </summary>
    public long Now { get; private set; }

    /// <summary>The number of events so far: deliveries, drops, timers, and faults.</summary>
    public long Events { get; private set; }

    /// <summary>The network links that are currently cut.</summary>
    public Cuts Cuts => _surroundings.Cuts;

    /// <summary>The current state of each process.</summary>
    public ReadOnlySpan<TState> States => _processes.States;

    /// <summary>The client operations and results so far, in invocation order.</summary>
    public ImmutableArray<RecordedOperation> Operations => _processes.Clients.All;

    /// <summary>The actions that replay this run on <see cref="Untimed"/>, or null if they aren't recorded.</summary>
    public ImmutableArray<ClusterAction>? Choices => _recorder?.Choices;

    private bool HasFaultLeft => _nextFault < _options.Faults.Length;

    /// <summary>Whether a process is crashed.</summary>
    /// <param name="process">The process index.</param>
    public bool IsDown(int process) => _surroundings.IsDown(process);

    /// <summary>Whether a process is paused.</summary>
    /// <param name="process">The process index.</param>
    public bool IsPaused(int process) => _surroundings.IsPaused(process);

    /// <summary>Returns the trace so far, or null if it isn't recorded.</summary>
    public Trace? Trace() => _recorder?.Build();

    /// <summary>Processes the next event.</summary>
    /// <returns>False if no events remain.</returns>
    public bool Step() => StepUntil(long.MaxValue);

    /// <summary>Processes all events up to and including a virtual time.</summary>
    /// <param name="atMicroseconds">The inclusive end time.</param>
    public void RunUntil(long atMicroseconds)
    {
        while (StepUntil(atMicroseconds))
        {
            // Each pass processes one event.
        }

        Now = Math.Max(Now, atMicroseconds);
    }

    /// <summary>Returns an independent copy of the run in its current state.</summary>
    public TimedRun<TState, TMessage> Copy() => new(this, seed: null, faults: null);

    /// <summary>Returns a copy of the run that continues with a new seed and fault schedule.</summary>
    /// <param name="seed">The random seed for the rest of the run.</param>
    /// <param name="faults">The faults in chronological order. Those before the fork are ignored.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The faults are out of order or refer to a nonexistent process.
    /// </exception>
    public TimedRun<TState, TMessage> Fork(ulong seed, ImmutableArray<ScheduledFault> faults) =>
        new(this, seed, faults);

    /// <summary>Returns an untimed model of this cluster with an unlimited fault budget.</summary>
    public ClusterSystem<TState, TMessage> Untimed() => new(
        _processes.Node,
        new ClusterOptions(_options.Processes, _options.Network)
        {
            Faults = FaultBudget.Any,
            Partitions = _recorder?.Partitions ?? [],
        });

    /// <summary>Returns the state of <see cref="Untimed"/> that <see cref="Choices"/> lead to.</summary>
    /// <exception cref="InvalidOperationException">The run doesn't record choices.</exception>
    public ClusterState<TState, TMessage> ToClusterState()
    {
        if (Choices is null)
        {
            throw new InvalidOperationException("The run doesn't record its choices.");
        }

        var draft = new ClusterDraft<TState, TMessage>(_processes.Node, _options.Network);
        draft.Clear([.. States], _recorder!.History);
        draft.Surroundings = _surroundings.Untimed();
        _agenda.CopyTo(draft);
        return draft.Finish();
    }

    private bool StepUntil(long atMicroseconds)
    {
        while (HasFaultLeft || !_agenda.IsEmpty)
        {
            var faultTime = HasFaultLeft ? _options.Faults[_nextFault].AtMicroseconds : long.MaxValue;
            var agendaTime = _agenda.IsEmpty ? long.MaxValue : _agenda.NextTime;
            var nextTime = Math.Min(faultTime, agendaTime);
            if (nextTime > atMicroseconds)
            {
                return false;
            }

            Now = Math.Max(Now, nextTime);
            _recorder?.Time(Now);
            var isFaultNext = HasFaultLeft && faultTime <= agendaTime;
            var hadEffect = isFaultNext ? TakeNextFault() : TakeNextInput();
            if (hadEffect)
            {
                Events++;
                return true;
            }
        }

        return false;
    }

    private bool TakeNextInput()
    {
        var pending = _agenda.Take();
        var process = pending.Process;
        if (IsPaused(process))
        {
            _agenda.Hold(pending);
            return false;
        }

        if (pending.Kind == InputKind.Deliver)
        {
            Arrive(pending);
            return true;
        }

        if (!_agenda.Fires(pending, Now))
        {
            return false;
        }

        _processes.Fire(process, timer: pending.From, Now);
        return true;
    }

    private void Arrive(in Pending<TMessage> arrived)
    {
        if (arrived.HasCopy)
        {
            var copy = arrived with { HasCopy = false };
            _recorder?.Duplicate(copy);
            _agenda.Repeat(copy, Now);
        }

        if (arrived.IsLost || IsDown(arrived.Process) || Cuts.IsCut(arrived.From, arrived.Process))
        {
            _recorder?.Drop(arrived);
        }
        else
        {
            _processes.Deliver(arrived, Now);
        }
    }

    private bool TakeNextFault()
    {
        var fault = _options.Faults[_nextFault];
        _nextFault++;

        var wasCut = !Cuts.IsNone;
        if (!_surroundings.TryApply(fault))
        {
            return false;
        }

        if (fault.Kind == ClusterActionKind.Restart)
        {
            _processes.Restart(fault.Process, Now);
            return true;
        }

        _recorder?.Fault(fault, wasCut);
        if (fault.Kind == ClusterActionKind.Crash)
        {
            _agenda.CancelTimers(fault.Process);
        }

        if (fault.Kind is ClusterActionKind.Crash or ClusterActionKind.Resume)
        {
            _agenda.Release(fault.Process, Now);
        }

        return true;
    }
}
