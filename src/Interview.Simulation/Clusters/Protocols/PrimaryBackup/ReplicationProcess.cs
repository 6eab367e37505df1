namespace Interview.Simulation.Clusters.Protocols.PrimaryBackup;

/// <summary>The state of a replica, monitor, or client in the primary-backup protocol.</summary>
internal closed record ReplicationProcess;

/// <summary>The state of a replica. Only the constructor parameters survive a crash.</summary>
/// <param name="Epoch">The latest known epoch. Primaries of older epochs are rejected.</param>
/// <param name="LogEpoch">The epoch of the primary whose log it has.</param>
/// <param name="Log">The numbers of the writes, oldest first; the register has the value of the last.</param>
internal sealed record Replica(int Epoch, int LogEpoch, Sequence<int> Log) : ReplicationProcess
{
    /// <summary>Whether this replica accepts writes as the primary.</summary>
    public bool IsPrimary { get; init; }

    /// <summary>The number of writes that each replica has confirmed to this primary; empty for a backup.</summary>
    public Sequence<int> Held { get; init; }

    /// <summary>The length of the log prefix that this primary has acknowledged or inherited.</summary>
    public int Answered { get; init; }
}

/// <summary>The state of the monitor, which never fails.</summary>
/// <param name="Epoch">The newest epoch that it began.</param>
/// <param name="Primary">The replica that it promoted last.</param>
internal sealed record Monitor(int Epoch, int Primary) : ReplicationProcess
{
    /// <summary>A bitmask of the replicas that have answered in this epoch.</summary>
    public ulong Heard { get; init; }

    /// <summary>The best replica to promote so far, or -1.</summary>
    public int Candidate { get; init; } = -1;

    /// <summary>The epoch of the candidate's log.</summary>
    public int LogEpoch { get; init; }

    /// <summary>The number of writes in the candidate's log.</summary>
    public int Count { get; init; }
}

/// <summary>The state of the client.</summary>
/// <param name="Sent">How many writes it has sent; they are numbered from 1.</param>
/// <param name="Target">The replica to which it sends.</param>
/// <param name="Acknowledged">The writes that were acknowledged, in the order of the answers.</param>
internal sealed record ReplicationClient(int Sent, int Target, Sequence<int> Acknowledged) : ReplicationProcess;
