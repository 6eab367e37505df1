using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.Partition;

/// <summary>The state of the network, and each side's view of the keys that clients write.</summary>
/// <param name="Link">Whether the network is connected, partitioned, or healed.</param>
/// <param name="Values">The client whose value is stored, or -1 for none, indexed by side and then by key.</param>
/// <param name="Newest">For each key the client whose write was acknowledged last; -1 for none.</param>
/// <param name="WroteOn">
/// For each key the sides on which a write was acknowledged during the split, one bit each.
/// </param>
/// <param name="Written">The clients that have asked to write, one bit each.</param>
/// <param name="Read">The clients that have asked to read, one bit each.</param>
/// <param name="Refused">The sides that have refused a client, one bit each.</param>
/// <param name="IsStale">Whether a read has missed an acknowledged write.</param>
internal sealed record PartitionState(
    LinkState Link,
    Sequence<int> Values,
    Sequence<int> Newest,
    Sequence<int> WroteOn,
    int Written,
    int Read,
    int Refused,
    bool IsStale) : IDigested
{
    public void AddTo(Fingerprint digest)
    {
        digest.Add((int)Link).Add(Written).Add(Read).Add(Refused).Add(IsStale ? 1 : 0);
        foreach (var sequence in (ReadOnlySpan<Sequence<int>>)[Values, Newest, WroteOn])
        {
            foreach (var value in sequence)
            {
                digest.Add(value);
            }
        }
    }
}

/// <summary>The state of a network.</summary>
internal enum LinkState
{
    /// <summary>All nodes can reach each other.</summary>
    Whole,

    /// <summary>The sides can't reach each other.</summary>
    Split,

    /// <summary>The partition has healed.</summary>
    Healed,
}
