using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;

/// <summary>The state of a process of a three-phase commit, the coordinator or a participant.</summary>
/// <param name="Phase">The current protocol phase.</param>
/// <param name="Sent">The number of participants that the coordinator has messaged in this phase.</param>
/// <param name="Answers">The participants that answered the coordinator in its phase, as a set of bits.</param>
/// <param name="Seen">A bitmask of the phases that peers reported after the coordinator timed out.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct ThreePhaseProcess(ThreePhase Phase, int Sent, ulong Answers, int Seen);

/// <summary>The phases of three-phase commit.</summary>
internal enum ThreePhase
{
    /// <summary>The participant hasn't voted, or the coordinator is collecting votes.</summary>
    Working,

    /// <summary>The participant voted yes.</summary>
    Prepared,

    /// <summary>The process knows that every participant voted yes.</summary>
    PreCommitted,

    /// <summary>The process has committed.</summary>
    Committed,

    /// <summary>The process has aborted.</summary>
    Aborted,
}

/// <summary>A message of a three-phase commit.</summary>
/// <param name="Kind">The message kind.</param>
/// <param name="Phase">The phase that the receiver should enter, or that the sender is in.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct ThreePhaseMessage(ThreePhaseMessageKind Kind, ThreePhase Phase);

/// <summary>The kinds of three-phase commit messages.</summary>
internal enum ThreePhaseMessageKind
{
    /// <summary>The coordinator asks a participant to enter a phase.</summary>
    Enter,

    /// <summary>A participant reports that it entered the requested phase or aborted.</summary>
    Entered,

    /// <summary>A participant asks a peer for its phase.</summary>
    Ask,

    /// <summary>A participant reports its phase to a peer.</summary>
    Tell,
}
