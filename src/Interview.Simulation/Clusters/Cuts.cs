using System.Numerics;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters;

/// <summary>A set of cut network links between processes. Each direction is a separate link.</summary>
/// <remarks>Supports up to 64 processes.</remarks>
public readonly record struct Cuts
{
    /// <summary>For each receiver, a bitmask of the senders that can't reach it; empty if no link is cut.</summary>
    private readonly Sequence<ulong> _blockedSenders;

    private Cuts(Sequence<ulong> blockedSenders)
    {
        _blockedSenders = blockedSenders;
    }

    /// <summary>The empty set, with no links cut.</summary>
    public static Cuts None => default;

    /// <summary>Whether every link works.</summary>
    public bool IsNone => _blockedSenders.Count == 0;

    /// <summary>Creates a set that cuts every link matching a predicate.</summary>
    /// <param name="processes">The number of processes; from 1 to 64.</param>
    /// <param name="isCut">Takes the sender and receiver. It isn't called for a process's link to itself.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="processes"/> is out of range.</exception>
    public static Cuts Where(int processes, Func<int, int, bool> isCut)
    {
        if (processes is < 1 or > 64)
        {
            throw new ArgumentOutOfRangeException(
                nameof(processes), processes, $"processes is {processes} but must be from 1 to 64.");
        }

        var blockedSenders = new ulong[processes];
        for (var to = 0; to < processes; to++)
        {
            for (var from = 0; from < processes; from++)
            {
                if (from != to && isCut(from, to))
                {
                    blockedSenders[to] |= 1UL << from;
                }
            }
        }

        return Array.TrueForAll(blockedSenders, mask => mask == 0) ? None : new([.. blockedSenders]);
    }

    /// <summary>Determines whether the link from one process to another is cut.</summary>
    /// <param name="from">The sender's process index.</param>
    /// <param name="to">The receiver's process index.</param>
    public bool IsCut(int from, int to) => to < _blockedSenders.Count && (_blockedSenders[to] & (1UL << from)) != 0;

    /// <summary>Returns the number of processes that a process can receive from, including itself.</summary>
    /// <param name="process">The process index.</param>
    /// <param name="processes">The total number of processes.</param>
    public int Heard(int process, int processes) =>
        process < _blockedSenders.Count ? processes - BitOperations.PopCount(_blockedSenders[process]) : processes;

    internal void AddTo(Fingerprint digest)
    {
        digest.Add(_blockedSenders.Count);
        foreach (var mask in _blockedSenders)
        {
            digest.Add(unchecked((long)mask));
        }
    }
}
