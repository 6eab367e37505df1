using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.RaftElection;

/// <summary>The candidates and votes in an election's first round, with random timeouts.</summary>
/// <param name="Standing">The candidates and their timeouts in microseconds, earliest first.</param>
/// <param name="Votes">The candidate that each server voted for, or -1 for none.</param>
internal sealed record RaftElectionRound(ImmutableArray<(int Server, long At)> Standing, ImmutableArray<int> Votes)
{
    private const int MaxDraws = 5_000;

    /// <summary>Samples a round, preferring one without a winner if split votes are too frequent.</summary>
    public static RaftElectionRound Find(RaftElectionModel model, ulong seed)
    {
        var random = new Xoshiro256(seed);
        var round = Draw(model, random);
        for (var draw = 1; draw < MaxDraws && !model.IsQuick && round.Winner(model) >= 0; draw++)
        {
            round = Draw(model, random);
        }

        return round;
    }

    /// <summary>Returns the server with a majority of the votes, or -1 if there is none.</summary>
    public int Winner(RaftElectionModel model)
    {
        foreach (var (server, _) in Standing)
        {
            if (Votes.Count(vote => vote == server) >= model.Majority)
            {
                return server;
            }
        }

        return -1;
    }

    /// <summary>Simulates a round with random timeouts.</summary>
    public static RaftElectionRound Draw(RaftElectionModel model, Xoshiro256 random)
    {
        var timeouts = new (int Server, long At)[model.Up.Length];
        for (var i = 0; i < timeouts.Length; i++)
        {
            var windowMs = model.Timeouts.WindowMs * random.NextDouble();
            timeouts[i] = (model.Up[i], (long)((model.Timeouts.ShortestMs + windowMs) * 1000));
        }

        Array.Sort(timeouts, (timeout, other) => (timeout.At, timeout.Server).CompareTo((other.At, other.Server)));

        // Every server that times out before the first request arrives also becomes a candidate.
        var closed = timeouts[0].At + (model.DelayMs * 1000L);
        ImmutableArray<(int Server, long At)> standing =
            [.. timeouts.Where((timeout, place) => place == 0 || timeout.At < closed)];
        var votes = new int[model.Servers];
        for (var voter = 0; voter < votes.Length; voter++)
        {
            votes[voter] = Vote(model, standing, voter);
        }

        return new(standing, [.. votes]);
    }

    private static int Vote(RaftElectionModel model, ImmutableArray<(int Server, long At)> standing, int voter)
    {
        if (voter < model.FirstUp)
        {
            return -1;
        }

        // Requests take equally long, so they arrive in the order in which they were sent.
        foreach (var (candidate, _) in standing)
        {
            if (standing.Any(item => item.Server == voter))
            {
                return voter;
            }

            if (model.VotesFor(voter, candidate))
            {
                return candidate;
            }
        }

        return -1;
    }
}
