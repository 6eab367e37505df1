using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;

/// <summary>A two-phase commit message.</summary>
/// <param name="Kind">The message kind.</param>
/// <param name="Decision">The decision, if the message carries one.</param>
/// <param name="Ballot">The coordinators' Paxos ballot.</param>
/// <param name="LoggedIn">For <see cref="CommitMessageKind.Joined"/>, the ballot of the logged decision, or -1.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct CommitMessage(
    CommitMessageKind Kind, CommitDecision Decision = CommitDecision.None, int Ballot = 0, int LoggedIn = -1);

/// <summary>The kinds of two-phase commit messages.</summary>
public enum CommitMessageKind
{
    /// <summary>Asks a participant for its vote.</summary>
    Prepare,

    /// <summary>Votes yes.</summary>
    Yes,

    /// <summary>Votes no.</summary>
    No,

    /// <summary>Announces the decision.</summary>
    Decide,

    /// <summary>A participant in doubt asks for the decision.</summary>
    Ask,

    /// <summary>A coordinator asks others to join its ballot.</summary>
    Join,

    /// <summary>Joins a ballot and reports any logged decision.</summary>
    Joined,

    /// <summary>Asks a coordinator to log a decision.</summary>
    Log,

    /// <summary>Confirms that the decision is logged.</summary>
    HasLogged,

    /// <summary>A participant replies that it doesn't know the decision either.</summary>
    InDoubt,
}
