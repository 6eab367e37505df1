using System.Collections.Immutable;

namespace Interview.Simulation.Clusters;

/// <summary>The configuration of an untimed cluster: process count, network model, and faults.</summary>
/// <param name="Processes">The number of processes, including clients; from 1 to 64.</param>
/// <param name="Network">The network's delivery guarantees in the absence of faults.</param>
public sealed record ClusterOptions(int Processes, Network Network)
{
    /// <summary>The maximum number of faults of each kind; none by default.</summary>
    public FaultBudget Faults { get; init; }

    /// <summary>
    /// The number of processes, starting at index 0, that can crash, pause, or have clock jumps; null for all. Put
    /// clients after servers to exempt them from faults.
    /// </summary>
    public int? Faulty { get; init; }

    /// <summary>The possible network partitions. If empty, a partition isolates any one fault-prone process.</summary>
    public ImmutableArray<Cuts> Partitions { get; init; } = [];

    /// <summary>How far a local clock jumps, in microseconds; at least 1.</summary>
    public long JumpMicroseconds { get; init; } = 1_000_000;

    internal int FaultyProcesses => Faulty ?? Processes;

    /// <summary>Validates the options and returns them with defaults filled in.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A number is out of range.</exception>
    internal ClusterOptions Validate()
    {
        Cluster.CheckRange(Processes, 1, 64, nameof(Processes));
        Cluster.CheckRange(FaultyProcesses, 0, Processes, nameof(Faulty));
        Cluster.CheckRange(JumpMicroseconds, 1, long.MaxValue, nameof(JumpMicroseconds));
        Faults.Check();
        if (Partitions.IsEmpty && Faults.Partition > 0)
        {
            var isolations = Enumerable.Range(0, FaultyProcesses)
                .Select(process => Clusters.Partitions.Isolate(Processes, process));
            return this with { Partitions = [.. isolations] };
        }

        return this;
    }
}
