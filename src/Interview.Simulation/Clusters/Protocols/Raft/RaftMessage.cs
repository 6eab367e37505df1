namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>A Raft message. Processes are indexed from 0, with servers before clients.</summary>
public closed record RaftMessage;

/// <summary>A message between servers; each carries a term.</summary>
/// <param name="Term">The sender's term, or the one for which a vote is asked.</param>
public closed record RaftServerMessage(int Term) : RaftMessage;

/// <summary>Raft's RequestVote request.</summary>
/// <param name="Term">The term in which the sender would lead.</param>
/// <param name="LastTerm">The term of its last entry.</param>
/// <param name="LastIndex">The index of its last entry.</param>
/// <param name="IsTrial">Whether this is a pre-vote, which doesn't change any server's term.</param>
internal sealed record VoteRequest(int Term, int LastTerm, int LastIndex, bool IsTrial) : RaftServerMessage(Term);

/// <summary>The response to a RequestVote request.</summary>
/// <param name="Term">The requested term if the vote is granted; otherwise the voter's term.</param>
/// <param name="IsGranted">Whether the vote is given.</param>
/// <param name="IsTrial">Whether this answers a pre-vote.</param>
public sealed record VoteReply(int Term, bool IsGranted, bool IsTrial) : RaftServerMessage(Term);

/// <summary>Raft's AppendEntries request. With no entries, it is a heartbeat.</summary>
/// <param name="Term">The leader's term.</param>
/// <param name="PreviousIndex">The index before the entries.</param>
/// <param name="PreviousTerm">The leader's term at that index.</param>
/// <param name="Entries">The entries; may be empty.</param>
/// <param name="Commit">The leader's commit index.</param>
/// <param name="Round">The number of reads that the leader had received. The reply echoes it.</param>
/// <param name="SentAt">The leader's clock in microseconds if lease reads are enabled; otherwise 0.</param>
public sealed record AppendRequest(
    int Term,
    int PreviousIndex,
    int PreviousTerm,
    Sequence<RaftEntry> Entries,
    int Commit,
    int Round,
    long SentAt)
    : RaftServerMessage(Term);

/// <summary>The response to an <see cref="AppendRequest"/>.</summary>
/// <param name="Term">The follower's term.</param>
/// <param name="IsAccepted">Whether its log now agrees with the leader's up to <paramref name="Index"/>.</param>
/// <param name="Index">
/// The match index if accepted; otherwise the highest index that might match, for the retry.
/// </param>
/// <param name="Round">The read round echoed from the request.</param>
/// <param name="SentAt">The send time echoed from the request, in microseconds on the leader's clock.</param>
public sealed record AppendReply(int Term, bool IsAccepted, int Index, int Round, long SentAt)
    : RaftServerMessage(Term);

/// <summary>A client's command or read.</summary>
/// <param name="Command">What to do, with the client's number and serial number.</param>
public sealed record ClientRequest(RaftCommand Command) : RaftMessage;

/// <summary>The result of a client's committed command or read.</summary>
/// <param name="Serial">The request's serial number.</param>
/// <param name="Value">The command's result.</param>
public sealed record ClientReply(int Serial, long Value) : RaftMessage;

/// <summary>Tells a client that this server isn't the leader.</summary>
/// <param name="Serial">The request's serial number.</param>
/// <param name="Leader">The index of the current leader if known; otherwise -1.</param>
public sealed record ClientRefusal(int Serial, int Leader) : RaftMessage;
