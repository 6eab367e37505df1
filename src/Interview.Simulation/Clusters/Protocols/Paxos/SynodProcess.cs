using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Protocols.Paxos;

/// <summary>The state of an acceptor or of a proposer.</summary>
/// <param name="Round">The highest round that an acceptor promised, or the round of a proposer.</param>
/// <param name="AcceptedRound">
/// The round in which an acceptor accepted last, or the highest such round among a proposer's promises; 0 for none.
/// </param>
/// <param name="Value">The value accepted in that round, or else a proposer's own value.</param>
/// <param name="Heard">A bitmask of the acceptors that have answered the proposer in this phase.</param>
/// <param name="IsAccepting">Whether the proposer is in phase 2.</param>
/// <param name="Chosen">The value that the proposer knows to be chosen, or <see cref="NoValue"/>.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct SynodProcess(
    int Round, int AcceptedRound, char Value, ulong Heard, bool IsAccepting, char Chosen)
{
    /// <summary>The placeholder for a missing value.</summary>
    public const char NoValue = '-';

    internal static SynodProcess Proposer(int round, char value) =>
        new(round, AcceptedRound: 0, value, Heard: 0, IsAccepting: false, Chosen: NoValue);
}

/// <summary>A message between a proposer and an acceptor.</summary>
/// <param name="Kind">The message kind.</param>
/// <param name="Round">The proposer's round.</param>
/// <param name="AcceptedRound">
/// For a promise, the last accepted round, or 0. For a rejection, the promised round.
/// </param>
/// <param name="Value">The value accepted or to accept, or <see cref="SynodProcess.NoValue"/>.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct SynodMessage(SynodMessageKind Kind, int Round, int AcceptedRound, char Value);

/// <summary>The kinds of Paxos messages.</summary>
internal enum SynodMessageKind
{
    /// <summary>Phase 1a: asks for a promise.</summary>
    Prepare,

    /// <summary>Phase 1b: promises, and reports the last accepted proposal.</summary>
    Promise,

    /// <summary>Phase 2a: asks an acceptor to accept a proposal.</summary>
    Accept,

    /// <summary>Phase 2b: confirms that the proposal was accepted.</summary>
    Accepted,

    /// <summary>Rejects a request because a higher round was promised.</summary>
    Refused,
}
