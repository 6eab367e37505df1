namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Raft's safety-critical voting and commit rules, as pure functions.</summary>
/// <remarks>
/// D. Ongaro, J. Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX ATC 2014, and its extended
/// version.
/// </remarks>
public static class RaftRules
{
    private const int MaxStackItems = 64;

    /// <summary>Returns the smallest number of servers that is more than half.</summary>
    /// <param name="servers">The number of servers; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="servers"/> is less than 1.</exception>
    public static int Majority(int servers)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(servers, 1);
        return (servers / 2) + 1;
    }

    /// <summary>Determines whether a candidate's log is at least as up-to-date as a voter's.</summary>
    /// <param name="voter">The voter's log.</param>
    /// <param name="lastTerm">The term of the candidate's last entry; 0 where it has none.</param>
    /// <param name="lastIndex">The index of the candidate's last entry; 0 where it has none.</param>
    /// <remarks>Section 5.4.1: a later last term wins; with equal last terms the longer log.</remarks>
    public static bool IsUpToDate(RaftLog voter, int lastTerm, int lastIndex) =>
        lastTerm > voter.LastTerm || (lastTerm == voter.LastTerm && lastIndex >= voter.LastIndex);

    /// <summary>
    /// Returns the largest value that a majority has reached, such as the highest index stored on a majority.
    /// </summary>
    /// <param name="reached">Each server's value. Use the minimum for a server that hasn't responded.</param>
    /// <typeparam name="T">The value type, such as a log index, round, or time.</typeparam>
    /// <exception cref="ArgumentException">There is no server.</exception>
    /// <remarks>Section 5.3. For servers at 12, 5, and 0, the result is 5.</remarks>
    internal static T ReachedByMajority<T>(ReadOnlySpan<T> reached)
        where T : unmanaged, IComparable<T>
    {
        if (reached.IsEmpty)
        {
            throw new ArgumentException("There must be at least one server.", nameof(reached));
        }

        var sorted = reached.Length <= MaxStackItems ? stackalloc T[reached.Length] : new T[reached.Length];
        reached.CopyTo(sorted);
        sorted.Sort();
        return sorted[reached.Length - Majority(reached.Length)];
    }

    /// <summary>Returns a leader's new commit index.</summary>
    /// <param name="log">The leader's log.</param>
    /// <param name="term">The leader's term.</param>
    /// <param name="commit">The current commit index; from 0 to the log's last index.</param>
    /// <param name="onMajority">The last index stored on a majority; from 0 to the log's end.</param>
    /// <param name="rule">The rule for which entries a leader can commit by counting replicas.</param>
    /// <remarks>
    /// Section 5.4.2: an entry of an earlier term is not committed by counting its copies; an entry of the leader's own
    /// term is, and commits all before it.
    /// </remarks>
    internal static int Commit(RaftLog log, int term, int commit, int onMajority, CommitRule rule)
    {
        if (onMajority <= commit)
        {
            return commit;
        }

        var canCommit = rule == CommitRule.AnyTerm || log.TermAt(onMajority) == term;
        return canCommit ? onMajority : commit;
    }
}

/// <summary>The rule for which entries a leader can commit by counting replicas.</summary>
public enum CommitRule
{
    /// <summary>Commits only entries from the leader's current term, as Raft requires.</summary>
    CurrentTerm,

    /// <summary>Commits entries from any term. This is unsafe, and demonstrates figure 8 of the Raft paper.</summary>
    AnyTerm,
}
