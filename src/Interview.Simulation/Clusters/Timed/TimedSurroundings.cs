using System.Collections.Immutable;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>The environment of a timed run: crashed and paused processes, cut links, and clocks.</summary>
internal sealed class TimedSurroundings
{
    public const long Never = long.MaxValue;

    private readonly ImmutableArray<LocalClock> _clocks;
    private readonly long[] _jumps;
    private readonly int[] _jumpCounts;
    private ulong _down;
    private ulong _paused;

    public TimedSurroundings(TimedOptions options)
    {
        _clocks = options.Clocks;
        _jumps = new long[options.Processes];
        _jumpCounts = new int[options.Processes];
    }

    private TimedSurroundings(TimedSurroundings other)
    {
        _clocks = other._clocks;
        _jumps = [.. other._jumps];
        _jumpCounts = [.. other._jumpCounts];
        _down = other._down;
        _paused = other._paused;
        Cuts = other.Cuts;
    }

    public Cuts Cuts { get; private set; }

    public TimedSurroundings Copy() => new(this);

    public bool IsDown(int process) => (_down & (1UL << process)) != 0;

    public bool IsPaused(int process) => (_paused & (1UL << process)) != 0;

    public long Reading(int process, long now)
    {
        var withoutJumps = _clocks.IsEmpty ? now : _clocks[process].Reading(now);
        return withoutJumps + _jumps[process];
    }

    /// <summary>Returns the true time at which a timer set now will fire.</summary>
    public long GetDeadline(int process, long now, long localMicroseconds)
    {
        if (_clocks.IsEmpty)
        {
            return now + localMicroseconds;
        }

        return _clocks[process].TrueTime(localMicroseconds) is { } time ? now + time : Never;
    }

    /// <summary>Applies a fault.</summary>
    /// <returns>False if the fault has no effect.</returns>
    public bool TryApply(ScheduledFault fault)
    {
        if (!CanHappen(fault))
        {
            return false;
        }

        var process = fault.Process;
        var bit = 1UL << fault.Process;
        switch (fault.Kind)
        {
            case ClusterActionKind.Crash:
                _down |= bit;
                _paused &= ~bit;
                break;
            case ClusterActionKind.Restart:
                _down &= ~bit;
                break;
            case ClusterActionKind.Pause:
                _paused |= bit;
                break;
            case ClusterActionKind.Resume:
                _paused &= ~bit;
                break;
            case ClusterActionKind.ClockJump:
                _jumps[process] += fault.JumpMicroseconds;
                _jumpCounts[process]++;
                break;
            default:
                Cuts = fault.Cuts;
                break;
        }

        return true;
    }

    /// <summary>Converts to an untimed environment with an unlimited fault budget.</summary>
    public Surroundings Untimed() => new()
    {
        Cuts = Cuts,
        Faults = FaultBudget.Any,
        Down = _down,
        Paused = _paused,
        ClockJumps = Array.TrueForAll(_jumpCounts, count => count == 0) ? [] : [.. _jumpCounts],
    };

    private bool CanHappen(ScheduledFault fault) => fault.Kind switch
    {
        ClusterActionKind.Restart => IsDown(fault.Process),
        ClusterActionKind.Resume => IsPaused(fault.Process),
        ClusterActionKind.Pause => !IsDown(fault.Process) && !IsPaused(fault.Process),
        ClusterActionKind.Partition => Cuts != fault.Cuts,
        ClusterActionKind.Heal => !Cuts.IsNone,
        _ => !IsDown(fault.Process),
    };
}
