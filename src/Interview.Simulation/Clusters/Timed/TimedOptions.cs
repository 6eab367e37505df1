using System.Collections.Immutable;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>The configuration of a timed cluster: process count, latencies, clocks, and fault schedule.</summary>
/// <param name="Processes">The number of processes, including clients; from 1 to 64.</param>
public sealed record TimedOptions(int Processes)
{
    /// <summary>
    /// The network model, which must be ordered or unordered. For duplicates, use <see cref="DuplicateProbability"/>.
    /// </summary>
    public Network Network { get; init; } = Network.Unordered;

    /// <summary>The latency of links not listed in <see cref="Links"/>; 1 ms by default.</summary>
    /// <remarks>On an ordered network a message waits for those that were sent before it.</remarks>
    public Latency Latency { get; init; } = new ConstantLatency(1_000);

    /// <summary>Per-link latency overrides. If a link is listed twice, the last entry wins.</summary>
    public ImmutableArray<LinkLatency> Links { get; init; } = [];

    /// <summary>The chance that a message is lost, from 0 to 1.</summary>
    public double DropProbability { get; init; }

    /// <summary>The probability that a message is duplicated, from 0 to 1.</summary>
    public double DuplicateProbability { get; init; }

    /// <summary>Each process's clock, or empty if all clocks are accurate.</summary>
    public ImmutableArray<LocalClock> Clocks { get; init; } = [];

    /// <summary>The scheduled faults, in chronological order.</summary>
    public ImmutableArray<ScheduledFault> Faults { get; init; } = [];

    internal void Check()
    {
        Cluster.CheckRange(Processes, 1, 64, nameof(Processes));
        Cluster.CheckRange((int)Network, (int)Network.Ordered, (int)Network.Unordered, nameof(Network));
        Cluster.CheckRange(DropProbability, 0, 1, nameof(DropProbability));
        Cluster.CheckRange(DuplicateProbability, 0, 1, nameof(DuplicateProbability));
        if (!Clocks.IsEmpty)
        {
            Cluster.CheckRange(Clocks.Length, Processes, Processes, $"{nameof(Clocks)}.Length");
        }

        foreach (var clock in Clocks)
        {
            clock.Check();
        }

        foreach (var link in Links)
        {
            Cluster.CheckRange(link.From, 0, Processes - 1, nameof(link.From));
            Cluster.CheckRange(link.To, 0, Processes - 1, nameof(link.To));
        }

        var previousTime = 0L;
        foreach (var fault in Faults)
        {
            Cluster.CheckRange(fault.Process, 0, Processes - 1, nameof(ScheduledFault.Process));
            Cluster.CheckRange(previousTime, 0, fault.AtMicroseconds, nameof(Faults));
            previousTime = fault.AtMicroseconds;
        }
    }
}

/// <summary>The latency of one directed link.</summary>
/// <param name="From">The sender's process index.</param>
/// <param name="To">The receiver's process index.</param>
/// <param name="Latency">The distribution.</param>
public sealed record LinkLatency(int From, int To, Latency Latency);
