using System.Collections.Concurrent;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Quorums;

namespace Interview.Simulation.Scenarios.RaftElection;

/// <summary>The probability that an election's first round has no winner, over all timeout orders.</summary>
/// <remarks>
/// A server that times out within one delay d of the first also becomes a candidate and votes for itself. All others
/// vote for the first candidate whose log they accept. All gaps between n uniform timeouts are distributed alike, so
/// "j others within d of the earliest" is as likely as "j of n within d of the window's start", which is binomial.
/// There are only n - 1 others, so that case also gets the probability of j = n.
/// </remarks>
internal sealed class FirstRounds(RaftElectionModel model)
{
    /// <summary>
    /// Caches the results of <see cref="Count"/>. They don't depend on the timing, and the settings allow only 20
    /// different clusters.
    /// </summary>
    private static readonly ConcurrentDictionary<(string Logs, int FirstUp, int Size), (int, int)> Counts = new();

    private readonly int[] _up = [.. model.Up];
    private readonly List<int> _candidates = [];

    /// <summary>Whose logs each voter accepts. Precomputed, because 7 servers have 13,699 candidate orders.</summary>
    private readonly bool[][] _accepts =
    [
        .. Enumerable.Range(0, model.Servers).Select(voter =>
            Enumerable.Range(0, model.Servers).Select(candidate => model.VotesFor(voter, candidate)).ToArray()),
    ];

    /// <summary>Returns the probability, from 0 to 1, that no server gets a majority.</summary>
    public Explained<double> GetSplitProbability()
    {
        var share = Math.Min(1, (double)model.DelayMs / model.Timeouts.WindowMs);
        var chance = 0.0;
        var terms = new List<string>();
        for (var candidates = 1; candidates <= _up.Length; candidates++)
        {
            var weight = GetChanceOfCandidates(candidates, share);
            var (orders, splitOrders) = Counts.GetOrAdd(
                (string.Join(';', model.Logs), model.FirstUp, candidates), key => Count(key.Size));
            if (weight > 0 && splitOrders > 0)
            {
                chance += weight * splitOrders / orders;
                terms.Add($"{Figure.Format(weight, 6)} x {splitOrders}/{orders}");
            }
        }

        var sum = terms.Count == 0 ? "0" : string.Join(" + ", terms);
        return new(chance,
        [
            new(
                "The number of servers that time out before the first request arrives is binomial, with n trials "
                + "and probability d/w.",
                $"n = {_up.Length}, d/w = {Figure.Format(share, 4)}"),
            new(
                "For each number of candidates, the share of orderings in which none gets a majority.",
                $"{sum} = {Figure.Format(chance, 6)}"),
        ]);
    }

    /// <summary>Returns the probability that exactly the given number of servers become candidates.</summary>
    private double GetChanceOfCandidates(int candidates, double share)
    {
        var chance = Binomial.Exactly(_up.Length, candidates - 1, share);
        if (candidates == _up.Length)
        {
            chance += Binomial.Exactly(_up.Length, candidates, share);
        }

        return chance;
    }

    /// <summary>Counts the orderings of a given number of candidates, and those without a winner.</summary>
    private (int Orders, int Lost) Count(int size)
    {
        if (_candidates.Count == size)
        {
            return (1, HasWinner() ? 0 : 1);
        }

        var orders = 0;
        var splitOrders = 0;
        foreach (var server in _up)
        {
            if (_candidates.Contains(server))
            {
                continue;
            }

            _candidates.Add(server);
            var (moreOrders, moreSplitOrders) = Count(size);
            orders += moreOrders;
            splitOrders += moreSplitOrders;
            _candidates.RemoveAt(_candidates.Count - 1);
        }

        return (orders, splitOrders);
    }

    private bool HasWinner()
    {
        var majority = model.Majority;
        Span<int> votes = stackalloc int[_candidates.Count];
        foreach (var voter in _up)
        {
            if (GetChoice(voter) is not { } index)
            {
                continue;
            }

            votes[index]++;
            if (votes[index] >= majority)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns the index of a voter's choice: itself if it's a candidate, else the first acceptable one, or null.
    /// </summary>
    private int? GetChoice(int voter)
    {
        int? accepted = null;
        for (var index = 0; index < _candidates.Count; index++)
        {
            if (_candidates[index] == voter)
            {
                return index;
            }

            if (accepted is null && _accepts[voter][_candidates[index]])
            {
                accepted = index;
            }
        }

        return accepted;
    }
}
