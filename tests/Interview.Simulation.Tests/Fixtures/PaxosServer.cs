using System.Runtime.InteropServices;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>The state of a server of the Paxos register; proposer, acceptor and learner in one.</summary>
/// <param name="Ballot">The highest ballot seen.</param>
/// <param name="Proposal">The server's current proposal, or null.</param>
/// <param name="Promises">What each server promised in its ballot, or null.</param>
/// <param name="Accepts">A bitmask of the servers that accepted this server's proposal.</param>
/// <param name="Accepted">The proposal that it accepted last, or null.</param>
/// <param name="IsDecided">Whether the server knows that its accepted proposal is chosen.</param>
public sealed record PaxosServer(
    Ballot Ballot,
    Proposal? Proposal,
    Sequence<Promise?> Promises,
    ulong Accepts,
    AcceptedProposal? Accepted,
    bool IsDecided);

/// <summary>A unique Paxos proposal number: a round, with the server as a tiebreaker.</summary>
/// <param name="Round">The round number. Round 0 has no proposer.</param>
/// <param name="Server">The server's process index.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Ballot(int Round, int Server)
{
    /// <summary>Whether this ballot is higher than another.</summary>
    public bool IsAfter(Ballot other) => Round > other.Round || (Round == other.Round && Server > other.Server);
}

/// <summary>A proposed value and the client request that it came from.</summary>
/// <param name="Request">The client's request ID.</param>
/// <param name="Client">The client's process index.</param>
/// <param name="Value">The value.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Proposal(int Request, int Client, char Value);

/// <summary>A proposal and the ballot in which it was accepted.</summary>
/// <param name="Ballot">The ballot.</param>
/// <param name="Proposal">The proposal.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct AcceptedProposal(Ballot Ballot, Proposal Proposal);

/// <summary>An acceptor's promise to reject proposals with lower ballots.</summary>
/// <param name="Accepted">The proposal that the acceptor accepted last, or null.</param>
public readonly record struct Promise(AcceptedProposal? Accepted);

/// <summary>A message between Paxos register servers.</summary>
/// <param name="Kind">The message kind.</param>
/// <param name="Ballot">The ballot that the message belongs to.</param>
/// <param name="Accepted">For Prepared, the last accepted proposal, or null.</param>
/// <param name="Proposal">For Accept and Decided, the proposal.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct PaxosMessage(
    PaxosMessageKind Kind, Ballot Ballot, AcceptedProposal? Accepted, Proposal? Proposal);

/// <summary>The kinds of Paxos messages.</summary>
public enum PaxosMessageKind
{
    /// <summary>Phase 1a: asks for a promise.</summary>
    Prepare,

    /// <summary>Phase 1b: promises, and reports the last accepted proposal.</summary>
    Prepared,

    /// <summary>Phase 2a: asks an acceptor to accept a proposal.</summary>
    Accept,

    /// <summary>Phase 2b: confirms that the proposal was accepted.</summary>
    Accepted,

    /// <summary>Announces the chosen proposal.</summary>
    Decided,
}
