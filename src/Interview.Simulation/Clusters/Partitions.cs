namespace Interview.Simulation.Clusters;

/// <summary>Creates the network partition patterns commonly used in fault injection tests.</summary>
/// <remarks>
/// After the nemeses of K. Kingsbury's Jepsen (jepsen.nemesis: bisect, bridge, majorities-ring) and the partial
/// partitions of M. Alfatafta et al., "Toward a Generic Fault Tolerance Technique for Partial Network Partitioning",
/// OSDI 2020. Processes are numbered from 0; those from <c>processes</c> on, such as clients, are never cut off.
/// </remarks>
public static class Partitions
{
    /// <summary>Splits the processes into two disconnected halves. With an odd count, the first is smaller.</summary>
    /// <param name="processes">The number of processes; from 1 to 64.</param>
    /// <returns>For five processes {0 1} and {2 3 4}.</returns>
    public static Cuts Halves(int processes) =>
        Cuts.Where(processes, (from, to) => AreInDifferentHalves(from, to, processes));

    /// <summary>Disconnects a group of processes from the rest.</summary>
    /// <param name="processes">The number of processes; from 1 to 64.</param>
    /// <param name="side">The numbers of the processes on one side.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is out of range.</exception>
    public static Cuts Split(int processes, params IReadOnlyCollection<int> side)
    {
        foreach (var process in side)
        {
            Cluster.CheckRange(process, 0, processes - 1, nameof(side));
        }

        return Cuts.Where(processes, (from, to) => side.Contains(from) != side.Contains(to));
    }

    /// <summary>Disconnects one process from all others, in both directions.</summary>
    /// <param name="processes">The number of processes; from 1 to 64.</param>
    /// <param name="process">The process index.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is out of range.</exception>
    public static Cuts Isolate(int processes, int process)
    {
        Cluster.CheckRange(process, 0, processes - 1, nameof(process));
        return Split(processes, process);
    }

    /// <summary>Splits the processes into two halves, with one middle process still connected to both.</summary>
    /// <param name="processes">The number of processes; from 1 to 64.</param>
    /// <returns>For five processes {0 1} and {3 4}, with 2 between them.</returns>
    public static Cuts Bridge(int processes)
    {
        var middle = processes / 2;
        return Cuts.Where(
            processes, (from, to) => from != middle && to != middle && AreInDifferentHalves(from, to, processes));
    }

    /// <summary>Cuts links so that every process receives from a different majority, including itself.</summary>
    /// <param name="processes">The number of processes; from 1 to 64.</param>
    /// <remarks>
    /// With one or two processes, nothing is cut. Otherwise the processes form a ring, and each receives from a
    /// contiguous majority centered on itself. If a majority is an even number, its outermost link is one-way.
    /// </remarks>
    public static Cuts MajoritiesRing(int processes)
    {
        var majority = (processes / 2) + 1;
        return Cuts.Where(processes, (from, to) =>
        {
            var firstHeard = to - (majority / 2);
            var distanceAroundRing = (from - firstHeard + processes) % processes;
            return distanceAroundRing >= majority;
        });
    }

    /// <summary>Cuts the link from one process to another, leaving the reverse direction intact.</summary>
    /// <param name="processes">The number of processes; from 1 to 64.</param>
    /// <param name="from">The sender's process index.</param>
    /// <param name="to">The receiver's process index.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is out of range.</exception>
    public static Cuts OneWay(int processes, int from, int to)
    {
        Cluster.CheckRange(from, 0, processes - 1, nameof(from));
        Cluster.CheckRange(to, 0, processes - 1, nameof(to));
        return Cuts.Where(processes, (sender, receiver) => sender == from && receiver == to);
    }

    /// <summary>
    /// Returns the links cut at a given time by a flapping partition, which is active for the first half of each
    /// period.
    /// </summary>
    /// <param name="cuts">The links that flap.</param>
    /// <param name="periodMicroseconds">The length of a period; at least 2.</param>
    /// <param name="atMicroseconds">A time since the first cut; at least 0.</param>
    /// <returns>The links that are cut at that time.</returns>
    /// <exception cref="ArgumentOutOfRangeException">A number is out of range.</exception>
    public static Cuts Flapping(Cuts cuts, long periodMicroseconds, long atMicroseconds)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(periodMicroseconds, 2);
        ArgumentOutOfRangeException.ThrowIfNegative(atMicroseconds);
        var isInFirstHalf = atMicroseconds % periodMicroseconds < periodMicroseconds / 2;
        return isInFirstHalf ? cuts : Cuts.None;
    }

    private static bool AreInDifferentHalves(int from, int to, int processes)
    {
        var isSenderInFirstHalf = from < processes / 2;
        var isReceiverInFirstHalf = to < processes / 2;
        return isSenderInFirstHalf != isReceiverInFirstHalf;
    }
}
