namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Reads that do not go through the log.</summary>
/// <remarks>
/// D. Ongaro's thesis, section 6.4. Entries are applied as soon as they commit, so reads don't wait for that. They do
/// wait until the leader commits an entry in its own term, because only then is its commit index up to date.
/// </remarks>
internal static class RaftReads
{
    /// <summary>Handles a client's read on the leader.</summary>
    public static RaftServer OnRead(
        RaftOptions options, RaftStep step, RaftServer leader, int serial, RaftReplication replication)
    {
        if (options.Reads == ReadMode.Local || (options.Reads == ReadMode.Lease && HasLease(options, step, leader)))
        {
            step.Effects.Send(step.From, new ClientReply(serial, leader.Register.Value));
            return leader;
        }

        var leadership = leader.Leadership!;
        var read = new RaftPendingRead(step.From, serial, leadership.Round + 1);
        var waiting = leader with
        {
            Leadership = leadership with { Round = read.Round, Reads = leadership.Reads.Add(read) },
        };
        replication.Replicate(step.Self, waiting, step.At, step.Effects);
        return Answer(options, step.Self, waiting, step.Effects);
    }

    /// <summary>Answers the reads that a majority has confirmed.</summary>
    public static RaftServer Answer(RaftOptions options, int self, RaftServer leader, Effects<RaftMessage> effects)
    {
        var leadership = leader.Leadership!;
        if (leadership.Reads.Count == 0 || !HasCommittedInOwnTerm(leader))
        {
            return leader;
        }

        Span<int> rounds = stackalloc int[options.Servers];
        for (var i = 0; i < rounds.Length; i++)
        {
            rounds[i] = i == self ? leadership.Round : leadership.Progress[i].Round;
        }

        var confirmedRound = RaftRules.ReachedByMajority<int>(rounds);
        var answered = 0;
        while (answered < leadership.Reads.Count && leadership.Reads[answered].Round <= confirmedRound)
        {
            var read = leadership.Reads[answered];
            effects.Send(read.Client, new ClientReply(read.Serial, leader.Register.Value));
            answered++;
        }

        if (answered == 0)
        {
            return leader;
        }

        var remaining = Sequence.Over(leadership.Reads.Items.RemoveRange(0, answered));
        return leader with { Leadership = leadership with { Reads = remaining } };
    }

    /// <summary>
    /// Whether a majority answered a request sent within the lease duration. Until it ends, none of them votes for
    /// another server, assuming equal clock rates.
    /// </summary>
    private static bool HasLease(RaftOptions options, RaftStep step, RaftServer leader)
    {
        Span<long> confirmed = stackalloc long[options.Servers];
        for (var i = 0; i < confirmed.Length; i++)
        {
            confirmed[i] = i == step.Self ? step.At : leader.Leadership!.Progress[i].ConfirmedAt;
        }

        return HasCommittedInOwnTerm(leader) && step.At < RaftRules.ReachedByMajority<long>(confirmed) + options.Lease;
    }

    private static bool HasCommittedInOwnTerm(RaftServer leader) => leader.Log.TermAt(leader.Commit) == leader.Term;
}
