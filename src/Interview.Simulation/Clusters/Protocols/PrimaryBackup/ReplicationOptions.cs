namespace Interview.Simulation.Clusters.Protocols.PrimaryBackup;

/// <summary>The replication and failover settings of a primary-backup group.</summary>
/// <param name="Replicas">The number of replicas, including the primary; from 2 to 16.</param>
/// <remarks>Processes are indexed in this order: primary, backups, monitor, client.</remarks>
internal sealed record ReplicationOptions(int Replicas)
{
    /// <summary>When a write is acknowledged.</summary>
    public Acknowledgement Acknowledgement { get; init; }

    /// <summary>Which replica is promoted.</summary>
    public Promotion Promotion { get; init; }

    /// <summary>Whether replicas reject messages from a primary of an older epoch.</summary>
    public bool IsFenced { get; init; } = true;

    /// <summary>
    /// The number of replies that the monitor awaits before promoting a replica; at least 1, or null for all but the
    /// suspected primary.
    /// </summary>
    public int? Heard { get; init; }

    /// <summary>How many writes the client sends, without waiting for answers; at least 0.</summary>
    public int Writes { get; init; }

    /// <summary>The time between two writes, in microseconds; at least 0.</summary>
    public long WriteMicroseconds { get; init; } = 10_000;

    /// <summary>The time between two heartbeats of the primary, in microseconds; 0 for none.</summary>
    public long HeartbeatMicroseconds { get; init; }

    /// <summary>How long after a heartbeat the monitor suspects the primary, in microseconds; at least 0.</summary>
    public long SuspicionMicroseconds { get; init; } = 200_000;

    /// <summary>The maximum number of failovers; at least 0.</summary>
    public int MaxFailovers { get; init; } = 1;

    /// <summary>The total number of processes.</summary>
    public int Processes => Replicas + 2;

    internal int Monitor => Replicas;

    internal int Client => Replicas + 1;

    internal int RequiredAcks => Acknowledgement switch
    {
        Acknowledgement.Asynchronous => 0,
        Acknowledgement.SemiSynchronous => 1,
        _ => Replicas - 1,
    };

    internal int RequiredReplies => Heard ?? Replicas - 1;

    internal ReplicationOptions Validate()
    {
        Cluster.CheckRange(Replicas, 2, 16, nameof(Replicas));
        Cluster.CheckRange(RequiredReplies, 1, Replicas - 1, nameof(Heard));
        Cluster.CheckRange(Writes, 0, int.MaxValue, nameof(Writes));
        Cluster.CheckRange(WriteMicroseconds, 0, int.MaxValue, nameof(WriteMicroseconds));
        Cluster.CheckRange(HeartbeatMicroseconds, 0, int.MaxValue, nameof(HeartbeatMicroseconds));
        Cluster.CheckRange(SuspicionMicroseconds, 0, int.MaxValue, nameof(SuspicionMicroseconds));
        Cluster.CheckRange(MaxFailovers, 0, int.MaxValue, nameof(MaxFailovers));
        return this;
    }
}

/// <summary>When a primary acknowledges a write.</summary>
public enum Acknowledgement
{
    /// <summary>As soon as the primary has stored the write.</summary>
    Asynchronous,

    /// <summary>After any one backup has stored the write.</summary>
    SemiSynchronous,

    /// <summary>After every backup has stored the write.</summary>
    Synchronous,
}

/// <summary>The rule for choosing a new primary among the replicas that answer the monitor.</summary>
public enum Promotion
{
    /// <summary>Promotes the replica with the most up-to-date log.</summary>
    MostAdvanced,

    /// <summary>Promotes the replica that is furthest behind: the worst case if logs aren't compared.</summary>
    LeastAdvanced,
}
