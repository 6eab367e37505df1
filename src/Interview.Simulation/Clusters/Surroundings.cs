using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters;

/// <summary>The cluster state outside the processes: timers, the fault budget, and active faults.</summary>
internal sealed record Surroundings
{
    /// <summary>The pending timers, sorted by process and timer ID.</summary>
    public Sequence<SetTimer> Timers { get; init; } = [];

    /// <summary>The network links that are currently cut.</summary>
    public Cuts Cuts { get; init; } = Cuts.None;

    /// <summary>The faults that may still happen.</summary>
    public FaultBudget Faults { get; init; } = FaultBudget.None;

    /// <summary>The number of clock jumps for each process; empty until the first jump.</summary>
    public Sequence<int> ClockJumps { get; init; } = [];

    /// <summary>A bitmask of the crashed processes.</summary>
    public ulong Down { get; init; }

    /// <summary>A bitmask of the paused processes.</summary>
    public ulong Paused { get; init; }

    public ulong Digest()
    {
        var digest = new Fingerprint().Add(Timers.Count);
        foreach (var timer in Timers)
        {
            digest.Add(timer.Process).Add(timer.Timer);
        }

        Cuts.AddTo(digest);
        Faults.AddTo(digest);
        digest.Add(unchecked((long)Down)).Add(unchecked((long)Paused)).Add(ClockJumps.Count);
        foreach (var jumps in ClockJumps)
        {
            digest.Add(jumps);
        }

        return digest.Value;
    }

    /// <summary>The surroundings after an action, before any process reacts to it.</summary>
    public Surroundings After(ClusterAction action, ClusterOptions options)
    {
        var processBit = 1UL << action.Process;
        var after = action.Kind == ClusterActionKind.Deliver ? this : this with { Faults = Faults.After(action.Kind) };
        return action.Kind switch
        {
            ClusterActionKind.FireTimer => after.With(new SetTimer(action.Process, action.Other), isSet: false),
            ClusterActionKind.Crash => after with
            {
                Timers = [.. Timers.Items.Where(timer => timer.Process != action.Process)],
                Down = Down | processBit,
                Paused = Paused & ~processBit,
            },
            ClusterActionKind.Restart => after with { Down = Down & ~processBit },
            ClusterActionKind.Partition => after with { Cuts = options.Partitions[action.Other] },
            ClusterActionKind.Heal => after with { Cuts = Cuts.None },
            ClusterActionKind.Pause => after with { Paused = Paused | processBit },
            ClusterActionKind.Resume => after with { Paused = Paused & ~processBit },
            ClusterActionKind.ClockJump => after with { ClockJumps = AddJump(action.Process, options.Processes) },
            _ => after,
        };
    }

    /// <summary>Returns a copy with a timer set or canceled.</summary>
    public Surroundings With(SetTimer timer, bool isSet)
    {
        var index = 0;
        while (index < Timers.Count && Timers[index].CompareTo(timer) < 0)
        {
            index++;
        }

        var wasSet = index < Timers.Count && Timers[index] == timer;
        if (wasSet == isSet)
        {
            return this;
        }

        var timers = isSet ? Timers.Items.Insert(index, timer) : Timers.Items.RemoveAt(index);
        return this with { Timers = Sequence.Over(timers) };
    }

    private Sequence<int> AddJump(int process, int processes)
    {
        var jumps = ClockJumps.Count == 0 ? Sequence.Repeat(processes, 0) : ClockJumps;
        return jumps.With(process, jumps[process] + 1);
    }
}
