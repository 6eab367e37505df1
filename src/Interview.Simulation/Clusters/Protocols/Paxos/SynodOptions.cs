namespace Interview.Simulation.Clusters.Protocols.Paxos;

/// <summary>The starting state and proposer rules of a Paxos synod run.</summary>
/// <param name="Acceptors">The number of acceptors; from 1 to 62.</param>
/// <param name="AcceptedBy">The number of acceptors, starting at index 0, that have accepted X in round 1.</param>
/// <param name="Answering">
/// A bitmask of the acceptors that have promised round 2. If they form a majority, proposers use them in later rounds
/// too; otherwise proposers contact all acceptors.
/// </param>
/// <param name="Adopts">
/// Whether a proposer adopts the highest-round value in its promises, instead of proposing its own.
/// </param>
/// <param name="Duel">Whether a rejected proposer retries with a higher round.</param>
/// <param name="BackOff">Whether a proposer waits a random time before retrying.</param>
internal sealed record SynodOptions(
    int Acceptors, int AcceptedBy, ulong Answering, bool Adopts, bool Duel, bool BackOff)
{
    /// <summary>The number of acceptors in a majority.</summary>
    public int Majority => (Acceptors / 2) + 1;

    /// <summary>A bitmask of all acceptors.</summary>
    internal ulong AllAcceptors => (1UL << Acceptors) - 1;

    internal void Check()
    {
        Cluster.CheckRange(Acceptors, 1, 62, nameof(Acceptors));
        Cluster.CheckRange(AcceptedBy, 0, Acceptors, nameof(AcceptedBy));
        Cluster.CheckRange(Answering, 0, AllAcceptors, nameof(Answering));
    }
}
