using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>The state of a process of a Raft cluster: a server or a client.</summary>
public closed record RaftProcess;

/// <summary>The state of a Raft server. Only the term, vote, and log survive a crash.</summary>
/// <param name="Term">The current term; at least 0.</param>
/// <param name="VotedFor">The server it voted for in that term, or -1.</param>
/// <param name="Log">The server's log.</param>
public sealed record RaftServer(int Term, int VotedFor, RaftLog Log) : RaftProcess
{
    /// <summary>The server's role in its current term.</summary>
    public RaftRole Role { get; init; }

    /// <summary>The commit index. Entries up to this index have also been applied.</summary>
    public int Commit { get; init; }

    /// <summary>The index of the current leader if known; otherwise -1.</summary>
    public int Leader { get; init; } = -1;

    /// <summary>A bitmask of the servers that voted for this candidate; 0 outside an election.</summary>
    public uint Votes { get; init; }

    /// <summary>
    /// Whether the server heard from a leader within the minimum election timeout. Tracked only for PreVote and leases.
    /// </summary>
    public bool HearsLeader { get; init; }

    /// <summary>The state machine after applying the committed entries.</summary>
    public RaftRegister Register { get; init; } = RaftRegister.Empty;

    /// <summary>The leader-only state, or null if this server isn't the leader.</summary>
    public RaftLeadership? Leadership { get; init; }

    /// <summary>Returns the server's state right after it wins its term's election.</summary>
    /// <param name="self">The server's process index.</param>
    /// <param name="servers">The number of servers; at least 1.</param>
    public RaftServer Elected(int self, int servers)
    {
        var progress = new RaftProgress(Next: Log.LastIndex + 1, Match: 0, Round: 0, ConfirmedAt: RaftProgress.Never);
        return this with
        {
            Role = RaftRole.Leader,
            Leader = self,
            Votes = 0,
            HearsLeader = false,
            Leadership = new(Sequence.Repeat(servers, progress), Round: 0, Reads: []),
        };
    }
}

/// <summary>The roles of a Raft server.</summary>
public enum RaftRole
{
    /// <summary>Follows a leader, or waits for one.</summary>
    Follower,

    /// <summary>A pre-candidate that is checking whether it could win an election (PreVote).</summary>
    Trial,

    /// <summary>Requests votes to become the leader.</summary>
    Candidate,

    /// <summary>Accepts commands and replicates the log.</summary>
    Leader,
}

/// <summary>A leader's volatile state: follower progress and pending reads.</summary>
/// <param name="Progress">Each server's replication progress. The leader's own entry is unused.</param>
/// <param name="Round">The number of reads received in this term.</param>
/// <param name="Reads">The reads that wait for a majority's confirmation, in the order of their arrival.</param>
public sealed record RaftLeadership(Sequence<RaftProgress> Progress, int Round, Sequence<RaftPendingRead> Reads);

/// <summary>A leader's view of one follower's replication progress.</summary>
/// <param name="Next">The index of the next entry to send it; at least 1.</param>
/// <param name="Match">The index up to which its log agrees with the leader's; at least 0.</param>
/// <param name="Round">The newest round of reads that it has confirmed.</param>
/// <param name="ConfirmedAt">
/// The send time of the latest request that the follower answered, in microseconds on the leader's clock. Tracked only
/// for leases.
/// </param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct RaftProgress(int Next, int Match, int Round, long ConfirmedAt)
{
    /// <summary>A time so early that any lease based on it has expired.</summary>
    internal const long Never = long.MinValue / 2;
}

/// <summary>A read that is waiting for a majority to confirm leadership.</summary>
/// <param name="Client">The client's process index.</param>
/// <param name="Serial">The request's serial number.</param>
/// <param name="Round">The round that a majority must confirm.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct RaftPendingRead(int Client, int Serial, int Round);

/// <summary>The state of a client.</summary>
/// <param name="Done">The number of completed operations. The pending one has the next serial number.</param>
/// <param name="Target">The server it asked last.</param>
/// <param name="Tries">The number of attempts at the pending operation.</param>
public sealed record RaftClient(int Done, int Target, int Tries) : RaftProcess;
