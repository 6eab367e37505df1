using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Raft's safety properties, as predicates over process states.</summary>
/// <remarks>
/// Ongaro and Ousterhout 2014, figure 3. A crashed server is checked with its state as of the crash, so its commit
/// index still counts. Clients are ignored.
/// </remarks>
internal static class RaftSafety
{
    /// <summary>
    /// The four invariants: election safety, log matching, leader completeness, and state machine safety.
    /// </summary>
    public static ImmutableArray<Property<ClusterState<RaftProcess, RaftMessage>>> Properties { get; } =
    [
        Always("at most one leader in a term", HasOneLeaderATerm),
        Always("logs with an equal entry are equal up to it", HasMatchingLogs),
        Always("leaders have all that was committed before", HasCompleteLeaders),
        Always("servers carry out the same commands in the same order", AgreesOnCommitted),
    ];

    /// <summary>Checks election safety: each term has at most one leader.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool HasOneLeaderATerm(ReadOnlySpan<RaftProcess> processes) => AllPairs(
        processes,
        (left, right) => left.Term != right.Term || left.Role != RaftRole.Leader || right.Role != RaftRole.Leader);

    /// <summary>
    /// Checks log matching: logs that share an entry's index and term are identical up to that index.
    /// </summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool HasMatchingLogs(ReadOnlySpan<RaftProcess> processes) => AllPairs(
        processes, (left, right) => Match(left.Log, right.Log));

    /// <summary>Checks leader completeness: a leader has every entry committed in its term or earlier.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool HasCompleteLeaders(ReadOnlySpan<RaftProcess> processes) => AllPairs(
        processes, (left, right) => IsComplete(left, right) && IsComplete(right, left));

    /// <summary>Checks state machine safety: any two servers agree on the entries that both have applied.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool AgreesOnCommitted(ReadOnlySpan<RaftProcess> processes) => AllPairs(
        processes,
        (left, right) =>
        {
            var commonCommit = Math.Min(left.Commit, right.Commit);
            return left.Log.UpTo(commonCommit).Equals(right.Log.UpTo(commonCommit));
        });

    private static bool Match(RaftLog left, RaftLog right)
    {
        for (var index = Math.Min(left.LastIndex, right.LastIndex); index > 0; index--)
        {
            left = left.UpTo(index);
            right = right.UpTo(index);
            if (left.LastTerm == right.LastTerm)
            {
                return left.Equals(right);
            }
        }

        return true;
    }

    private static bool IsComplete(RaftServer leader, RaftServer other)
    {
        if (leader.Role != RaftRole.Leader || leader.Term < other.Term)
        {
            return true;
        }

        return leader.Log.LastIndex >= other.Commit
            && leader.Log.UpTo(other.Commit).Equals(other.Log.UpTo(other.Commit));
    }

    private static bool AllPairs(ReadOnlySpan<RaftProcess> processes, Func<RaftServer, RaftServer, bool> holds)
    {
        for (var i = 0; i < processes.Length; i++)
        {
            for (var j = i + 1; j < processes.Length; j++)
            {
                if (processes[i] is RaftServer left && processes[j] is RaftServer right && !holds(left, right))
                {
                    return false;
                }
            }
        }

        return true;
    }

    private static Property<ClusterState<RaftProcess, RaftMessage>> Always(string name, Predicate holds) =>
        new(name, PropertyKind.Always, state => holds(state.Nodes.Items.AsSpan()));

    private delegate bool Predicate(ReadOnlySpan<RaftProcess> processes);
}
