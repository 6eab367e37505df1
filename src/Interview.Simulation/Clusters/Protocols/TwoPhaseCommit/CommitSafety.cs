using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;

/// <summary>The safety properties of atomic commit, as predicates over process states.</summary>
/// <remarks>Bernstein, Hadzilacos and Goodman 1987, section 7.3: conditions AC1 and AC3.</remarks>
internal static class CommitSafety
{
    /// <summary>The invariants: all participants agree, and none commits unless all voted yes.</summary>
    public static ImmutableArray<Property<ClusterState<CommitProcess, CommitMessage>>> Properties { get; } =
    [
        new("all commit or all abort", PropertyKind.Always, state => AllAgree(state.Nodes)),
        new("nobody commits unless all voted yes", PropertyKind.Always, state => HasAllVotes(state.Nodes)),
    ];

    /// <summary>Checks that no participant has committed while another has aborted.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool AllAgree(IEnumerable<CommitProcess> processes)
    {
        var phases = processes.OfType<Participant>().Select(participant => participant.Phase).ToArray();
        return !phases.Contains(ParticipantPhase.Committed) || !phases.Contains(ParticipantPhase.Aborted);
    }

    /// <summary>Checks that no participant has committed while another has yet to vote.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool HasAllVotes(IEnumerable<CommitProcess> processes)
    {
        var phases = processes.OfType<Participant>().Select(participant => participant.Phase).ToArray();
        return !phases.Contains(ParticipantPhase.Committed) || !phases.Contains(ParticipantPhase.Working);
    }

    /// <summary>Returns the number of participants that voted yes and don't know the decision.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static int InDoubt(IEnumerable<CommitProcess> processes) =>
        processes.OfType<Participant>().Count(participant => participant.IsInDoubt);
}
