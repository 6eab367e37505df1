namespace Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;

/// <summary>The state of a two-phase commit coordinator or participant.</summary>
internal closed record CommitProcess;

/// <summary>The state of a coordinator. Only the constructor parameters, which form its log, survive a crash.</summary>
/// <param name="Promised">The highest ballot promised; at least 0.</param>
/// <param name="LoggedIn">The ballot of the decision in its log, or -1.</param>
/// <param name="Logged">The decision in its log.</param>
internal sealed record Coordinator(int Promised, int LoggedIn, CommitDecision Logged) : CommitProcess
{
    /// <summary>
    /// The ballot that this coordinator leads, or -1. Only ballot 0, the first coordinator's, collects votes.
    /// </summary>
    public int Ballot { get; init; } = -1;

    /// <summary>The number of participants that have been sent Prepare, in index order.</summary>
    public int Asked { get; init; }

    /// <summary>A bitmask of the participants that voted yes.</summary>
    public ulong Votes { get; init; }

    /// <summary>The decision proposed in this coordinator's ballot.</summary>
    public CommitDecision Proposal { get; init; }

    /// <summary>A bitmask of the coordinators that have answered in the ballot's current phase.</summary>
    public ulong Answers { get; init; }

    /// <summary>The highest ballot of any logged decision found during takeover, or -1.</summary>
    public int FoundIn { get; init; } = -1;

    /// <summary>The decision logged in ballot <see cref="FoundIn"/>.</summary>
    public CommitDecision Found { get; init; }

    /// <summary>The decision, once a majority of the coordinators has it in the log.</summary>
    public CommitDecision Outcome { get; init; }

    /// <summary>
    /// Whether this coordinator was asked for an unknown decision and will take over after a timeout.
    /// </summary>
    public bool IsAsked { get; init; }

    /// <summary>
    /// The number of participants, in index order, notified of the outcome or left to another coordinator.
    /// </summary>
    public int Told { get; init; }
}

/// <summary>The state of a participant. Every phase except working survives a crash.</summary>
/// <param name="Phase">The current protocol phase.</param>
internal sealed record Participant(ParticipantPhase Phase) : CommitProcess
{
    /// <summary>Whether the participant voted yes and is blocked waiting for the decision.</summary>
    public bool IsInDoubt => Phase == ParticipantPhase.Prepared;

    /// <summary>Whether the participant still holds the transaction's locks.</summary>
    public bool HoldsLocks => Phase is ParticipantPhase.Working or ParticipantPhase.Prepared;
}

/// <summary>The phases of a two-phase commit participant.</summary>
internal enum ParticipantPhase
{
    /// <summary>The participant hasn't voted and can abort unilaterally.</summary>
    Working,

    /// <summary>The participant voted yes and must wait for the decision.</summary>
    Prepared,

    /// <summary>The process has committed.</summary>
    Committed,

    /// <summary>The process has aborted.</summary>
    Aborted,
}

/// <summary>A decision about a transaction.</summary>
public enum CommitDecision
{
    /// <summary>No decision has been made or learned yet.</summary>
    None,

    /// <summary>All participants commit.</summary>
    Commit,

    /// <summary>All participants abort.</summary>
    Abort,
}
