using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.RaftElection;

/// <summary>The candidates and votes in an election's first round, with random timeouts.</summary>
/// <param name="Candidates">The candidates and their timeouts in microseconds, earliest first.</param>
/// <param name="Votes">The candidate that each server voted for, or -1 for none.</param>
internal sealed record RaftElectionRound(ImmutableArray<(int Server, long At)> Candidates, ImmutableArray<int> Votes)
{
    private const int MaxDraws = 5_000;
    private const int NoServer = -1;

    /// <summary>Samples a round, preferring one without a winner if split votes are too frequent.</summary>
    public static RaftElectionRound Find(RaftElectionModel model, ulong seed)
    {
        var random = new Xoshiro256(seed);
        var round = Draw(model, random);
        if (model.IsQuick)
        {
            return round;
        }

        for (var draw = 1; draw < MaxDraws && round.Winner(model) != NoServer; draw++)
        {
            round = Draw(model, random);
        }

        return round;
    }

    /// <summary>Returns the server with a majority of the votes, or -1 if there is none.</summary>
    public int Winner(RaftElectionModel model)
    {
        foreach (var (server, _) in Candidates)
        {
            if (Votes.AsSpan().Count(server) >= model.Majority)
            {
                return server;
            }
        }

        return NoServer;
    }

    /// <summary>Simulates a round with random timeouts.</summary>
    public static RaftElectionRound Draw(RaftElectionModel model, Xoshiro256 random)
    {
        // A run samples thousands of rounds, so this avoids LINQ.
        Span<(int Server, long At)> timeouts = stackalloc (int, long)[model.Up.Length];
        for (var i = 0; i < timeouts.Length; i++)
        {
            var jitterMs = model.Timeouts.WindowMs * random.NextDouble();
            timeouts[i] = (model.Up[i], (long)((model.Timeouts.ShortestMs + jitterMs) * 1000));
        }

        timeouts.Sort((left, right) => left.At == right.At ? left.Server - right.Server : left.At.CompareTo(right.At));

        // Every server that times out before the first request arrives also becomes a candidate.
        var firstRequestAt = timeouts[0].At + (model.DelayMs * 1000L);
        Span<int> votes = stackalloc int[model.Servers];
        votes.Fill(NoServer);
        var candidates = 0;
        foreach (var (server, at) in timeouts)
        {
            if (candidates == 0 || at < firstRequestAt)
            {
                votes[server] = server;
                candidates++;
            }
            else
            {
                votes[server] = Vote(model, timeouts[..candidates], server);
            }
        }

        return new(timeouts[..candidates].ToImmutableArray(), votes.ToImmutableArray());
    }

    private static int Vote(RaftElectionModel model, ReadOnlySpan<(int Server, long At)> candidates, int voter)
    {
        // Requests take equally long, so they arrive in the order in which they were sent.
        foreach (var (candidate, _) in candidates)
        {
            if (model.VotesFor(voter, candidate))
            {
                return candidate;
            }
        }

        return NoServer;
    }
}
