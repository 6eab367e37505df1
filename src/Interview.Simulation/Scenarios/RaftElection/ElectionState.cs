using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.RaftElection;

/// <summary>The votes of one term.</summary>
/// <param name="Candidates">The candidates, in the order in which they timed out.</param>
/// <param name="Votes">The candidate that each server voted for, or -1 for none.</param>
/// <param name="UnderWay">The in-flight requests, with one bit per candidate and voter.</param>
/// <param name="Losses">How many requests may still be lost.</param>
internal sealed record ElectionState(
    Sequence<int> Candidates, Sequence<int> Votes, long UnderWay, int Losses) : IDigested
{
    public void AddTo(Fingerprint digest)
    {
        digest.Add(UnderWay).Add(Losses).Add(Candidates.Count);
        foreach (var server in Candidates)
        {
            digest.Add(server);
        }

        foreach (var vote in Votes)
        {
            digest.Add(vote);
        }
    }

    /// <summary>Counts the votes for a server.</summary>
    public int Count(int server) => Votes.Count(vote => vote == server);
}
