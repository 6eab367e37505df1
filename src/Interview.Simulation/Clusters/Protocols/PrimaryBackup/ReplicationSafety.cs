using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters.Protocols.PrimaryBackup;

/// <summary>The safety properties of primary-backup replication.</summary>
internal static class ReplicationSafety
{
    /// <summary>The invariants: acknowledged writes survive, and each epoch has at most one primary.</summary>
    public static ImmutableArray<Property<ClusterState<ReplicationProcess, ReplicationMessage>>> Properties { get; } =
    [
        new("acknowledged writes survive", PropertyKind.Always, state => Lost(state.Nodes) == 0),
        new("at most one primary in an epoch", PropertyKind.Always, state => HasOnePrimary(state.Nodes)),
    ];

    /// <summary>Returns the number of acknowledged writes missing from the latest primary.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static int Lost(IReadOnlyList<ReplicationProcess> processes)
    {
        var monitor = processes.OfType<Monitor>().Single();
        var primary = (Replica)processes[monitor.Primary];
        var acknowledged = processes.OfType<ReplicationClient>().Single().Acknowledged;
        return acknowledged.Count == 0 ? 0 : acknowledged.Except(primary.Log).Count();
    }

    /// <summary>Determines whether each epoch has at most one primary (no split brain).</summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool HasOnePrimary(IEnumerable<ReplicationProcess> processes)
    {
        var epochs =
            processes.OfType<Replica>().Where(replica => replica.IsPrimary).Select(replica => replica.Epoch).ToArray();
        return epochs.Distinct().Count() == epochs.Length;
    }
}
