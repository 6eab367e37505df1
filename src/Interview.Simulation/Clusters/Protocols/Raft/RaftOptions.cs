using System.Collections.Immutable;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>The settings of a Raft group and its client workloads.</summary>
/// <remarks>The defaults follow the Raft paper, sections 5.2 and 9.3: random timeouts of 150 to 300 ms.</remarks>
public sealed record RaftOptions
{
    /// <summary>The maximum group size, limited by the bitmask that stores votes.</summary>
    public const int MaxServers = 31;

    /// <summary>Creates default options for a group of the given size.</summary>
    /// <param name="servers">The number of servers, from 1 to 31. Their process indexes start at 0.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="servers"/> is outside its range.</exception>
    public RaftOptions(int servers)
    {
        if (servers is < 1 or > MaxServers)
        {
            throw new ArgumentOutOfRangeException(nameof(servers), servers, $"Must be from 1 to {MaxServers}.");
        }

        Servers = servers;
    }

    /// <summary>The number of servers, from 1 to 31. Their process indexes start at 0.</summary>
    public int Servers { get; }

    /// <summary>The minimum election timeout, in microseconds.</summary>
    public long ShortestTimeout { get; init; } = 150_000;

    /// <summary>
    /// The maximum election timeout in microseconds; at least the minimum. Timeouts are sampled uniformly.
    /// </summary>
    public long LongestTimeout { get; init; } = 300_000;

    /// <summary>The time between two heartbeats of a leader, in microseconds; well below the timeouts.</summary>
    public long Heartbeat { get; init; } = 50_000;

    /// <summary>
    /// Whether a server checks that it could win before starting an election (Ongaro's thesis, section 9.6).
    /// </summary>
    public bool PreVote { get; init; }

    /// <summary>Whether a new leader starts its term with a no-op entry (Raft paper, section 8).</summary>
    public bool NoOpAtStart { get; init; }

    /// <summary>The rule for which entries a leader can commit by counting replicas.</summary>
    public CommitRule CommitRule { get; init; } = CommitRule.CurrentTerm;

    /// <summary>Whether commands with already applied serial numbers are skipped (Raft paper, section 8).</summary>
    public bool Deduplicate { get; init; } = true;

    /// <summary>How a leader ensures that reads aren't stale.</summary>
    public ReadMode Reads { get; init; } = ReadMode.ReadIndex;

    /// <summary>
    /// How long a leader can serve reads after a majority responds, in microseconds on its own clock; at most
    /// <see cref="ShortestTimeout"/> minus the possible clock drift.
    /// </summary>
    public long Lease { get; init; } = 150_000;

    /// <summary>The servers' initial states in order, or empty to start fresh.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The array is neither empty nor one state per server.</exception>
    public ImmutableArray<RaftServer> Begin
    {
        get;
        init
        {
            if (!value.IsEmpty && value.Length != Servers)
            {
                throw new ArgumentOutOfRangeException(
                    nameof(value), value.Length, $"The number of states must be 0 or {Servers}.");
            }

            field = value;
        }
    } = [];

    /// <summary>Each client's workload. Client process indexes follow those of the servers.</summary>
    public ImmutableArray<RaftClientPlan> Clients { get; init; } = [];

    /// <summary>Whether a server's vote survives a restart. Raft is unsafe without that (figure 2).</summary>
    internal bool PersistsVote { get; init; } = true;

    /// <summary>
    /// Whether servers that recently heard from a leader reject vote requests. Leases and PreVote require this
    /// (Ongaro's thesis, sections 4.2.3 and 9.6).
    /// </summary>
    internal bool SticksToLeader => PreVote || Reads == ReadMode.Lease;
}

/// <summary>A client's workload: operations that it runs in order, one at a time.</summary>
/// <param name="Operations">The operations; their clients and serial numbers are filled in.</param>
/// <param name="Patience">The timeout before retrying on the next server, in microseconds.</param>
/// <param name="MaxTries">The maximum attempts per operation; at least 1.</param>
public sealed record RaftClientPlan(
    ImmutableArray<RaftCommand> Operations, long Patience = 200_000, int MaxTries = int.MaxValue);

/// <summary>How a leader answers a read.</summary>
/// <remarks>D. Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 6.4.</remarks>
public enum ReadMode
{
    /// <summary>Reads local state immediately. The result can be stale if another leader has been elected.</summary>
    Local,

    /// <summary>Reads after a majority confirms that this server is still the leader.</summary>
    ReadIndex,

    /// <summary>
    /// Reads immediately while the lease is valid, and otherwise uses <see cref="ReadIndex"/>. Assumes bounded clock
    /// drift.
    /// </summary>
    Lease,
}
