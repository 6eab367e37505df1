using Interview.Simulation.Clusters;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Partitions after the nemeses of K. Kingsbury's Jepsen: bisect, bridge, and majorities-ring.</summary>
internal static class PartitionPatterns
{
    /// <summary>Splits the processes into two disconnected halves. With an odd count, the first is smaller.</summary>
    /// <param name="processes">The number of processes; from 1 to 64.</param>
    /// <returns>For five processes {0 1} and {2 3 4}.</returns>
    public static Cuts Halves(int processes) =>
        Cuts.Where(processes, (from, to) => AreInDifferentHalves(from, to, processes));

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

    private static bool AreInDifferentHalves(int from, int to, int processes)
    {
        var isSenderInFirstHalf = from < processes / 2;
        var isReceiverInFirstHalf = to < processes / 2;
        return isSenderInFirstHalf != isReceiverInFirstHalf;
    }
}
