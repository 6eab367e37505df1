namespace Interview.Simulation.Scenarios.RaftElection;

/// <summary>A candidate's request for votes, and the answers. Servers are counted from 0.</summary>
/// <param name="Candidate">The server that asks. It votes for itself.</param>
/// <param name="Term">The term that it runs for.</param>
/// <param name="Asked">The other servers that it reaches.</param>
/// <param name="Granted">Those of them that vote for it.</param>
/// <param name="Needed">How many votes it takes to win.</param>
public sealed record RaftCampaign(
    int Candidate, int Term, IReadOnlyList<int> Asked, IReadOnlyList<int> Granted, int Needed)
{
    public int Votes => Granted.Count + 1;

    public bool Wins => Votes >= Needed;
}
