namespace Interview.Simulation.Clusters;

/// <summary>Creates network partitions.</summary>
/// <remarks>
/// Processes are numbered from 0; those from <c>processes</c> on, such as clients, are never cut off.
/// </remarks>
internal static class Partitions
{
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
}
