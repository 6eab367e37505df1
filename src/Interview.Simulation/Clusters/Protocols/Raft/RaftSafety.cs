using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Raft's safety properties, as predicates over process states.</summary>
/// <remarks>
/// Ongaro and Ousterhout 2014, figure 3. A crashed server is checked with its state as of the crash, so its commit
/// index still counts. Clients are ignored.
/// </remarks>
public static class RaftSafety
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
    public static bool HasOneLeaderATerm(ReadOnlySpan<RaftProcess> processes) => ForPairs(
        processes,
        (one, other) => one.Term != other.Term || one.Role != RaftRole.Leader || other.Role != RaftRole.Leader);

    /// <summary>
    /// Checks log matching: logs that share an entry's index and term are identical up to that index.
    /// </summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool HasMatchingLogs(ReadOnlySpan<RaftProcess> processes) => ForPairs(
        processes, (one, other) => Match(one.Log, other.Log));

    /// <summary>Checks leader completeness: a leader has every entry committed in its term or earlier.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool HasCompleteLeaders(ReadOnlySpan<RaftProcess> processes) => ForPairs(
        processes, (one, other) => IsComplete(one, other) && IsComplete(other, one));

    /// <summary>Checks state machine safety: any two servers agree on the entries that both have applied.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool AgreesOnCommitted(ReadOnlySpan<RaftProcess> processes) => ForPairs(
        processes,
        (one, other) =>
        {
            var both = Math.Min(one.Commit, other.Commit);
            return one.Log.UpTo(both).Equals(other.Log.UpTo(both));
        });

    private static bool Match(RaftLog one, RaftLog other)
    {
        (one, other) = one.LastIndex <= other.LastIndex ? (one, other) : (other, one);
        other = other.UpTo(one.LastIndex);
        for (var index = one.LastIndex; index > 0; index--, one = one.UpTo(index), other = other.UpTo(index))
        {
            if (one.LastTerm == other.LastTerm)
            {
                return one.Equals(other);
            }
        }

        return true;
    }

    private static bool IsComplete(RaftServer leader, RaftServer other) =>
        leader.Role != RaftRole.Leader
        || leader.Term < other.Term
        || (leader.Log.LastIndex >= other.Commit
            && leader.Log.UpTo(other.Commit).Equals(other.Log.UpTo(other.Commit)));

    private static bool ForPairs(ReadOnlySpan<RaftProcess> processes, Func<RaftServer, RaftServer, bool> holds)
    {
        for (var i = 0; i < processes.Length; i++)
        {
            for (var j = i + 1; j < processes.Length; j++)
            {
                if (processes[i] is RaftServer one && processes[j] is RaftServer other && !holds(one, other))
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
