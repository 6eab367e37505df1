using System.Runtime.InteropServices;

namespace Interview.Simulation.Models;

/// <summary>An action in the <see cref="TwoPhaseCommit"/> model.</summary>
/// <param name="Kind">The kind of action.</param>
/// <param name="Manager">The number of the resource manager; 0 for a decision.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct TwoPhaseAction(TwoPhaseActionKind Kind, int Manager);

/// <summary>The kinds of actions in the <see cref="TwoPhaseCommit"/> model.</summary>
public enum TwoPhaseActionKind
{
    /// <summary>The transaction manager decides to commit: it has received Prepared from all.</summary>
    DecideCommit,

    /// <summary>The transaction manager decides to abort, for whatever reason.</summary>
    DecideAbort,

    /// <summary>The transaction manager receives Prepared from a resource manager, possibly as a duplicate.</summary>
    ReceivePrepared,

    /// <summary>A resource manager votes yes and sends Prepared.</summary>
    Prepare,

    /// <summary>A resource manager aborts on its own: it has not voted.</summary>
    ChooseAbort,

    /// <summary>A resource manager receives Commit, possibly as a duplicate.</summary>
    ReceiveCommit,

    /// <summary>A resource manager receives Abort, possibly as a duplicate.</summary>
    ReceiveAbort,
}
