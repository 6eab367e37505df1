using System.Collections.Immutable;

namespace Interview.Simulation.Formulas.Detection;

/// <summary>
/// The exact distribution of the rounds that gossip needs to reach every node, computed by dynamic programming.
/// </summary>
/// <remarks>The number of informed nodes is a nondecreasing Markov chain.</remarks>
public sealed class GossipRounds
{
    private readonly Gossip _group;
    private readonly double[][] _rows;

    internal GossipRounds(Gossip group)
    {
        _group = group;
        _rows = new GossipRow(group).All();
    }

    /// <summary>The mean number of rounds until every node is informed.</summary>
    public Explained<double> Mean
    {
        get
        {
            var mean = new double[_group.Nodes + 1];
            for (var knowing = _group.Nodes - 1; knowing >= 1; knowing--)
            {
                var row = _rows[knowing];
                var later = 0.0;
                for (var news = 1; news < row.Length; news++)
                {
                    later += row[news] * mean[knowing + news];
                }

                mean[knowing] = (1 + later) / (1 - row[0]);
            }

            return new(mean[1],
            [
                new(
                    "One round takes i informed nodes to i + j with probability P(i, j). E counts the remaining "
                    + "rounds.",
                    "E(i) = (1 + sum over j > 0 of P(i, j) E(i + j)) / (1 - P(i, 0)), E(n) = 0"),
                new("At the start, one node is informed.", $"E(1) = {Figure.Format(mean[1])} with n = {_group.Nodes}"),
            ]);
        }
    }

    /// <summary>Returns the probability that every node is informed within a number of rounds.</summary>
    /// <param name="rounds">The number of rounds; from 0 to 100,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">The number is outside its range.</exception>
    public double ChanceWithin(int rounds)
    {
        Required.Within(rounds, 0, 100_000);
        var chances = Start();
        for (var round = 0; round < rounds; round++)
        {
            chances = Next(chances);
        }

        // Rounding errors can push the sum slightly above 1.
        return Math.Min(1, chances[^1]);
    }

    /// <summary>Returns the fewest rounds that inform every node with at least a given probability.</summary>
    /// <param name="chance">The chance; from 0 to 0.999999.</param>
    /// <exception cref="ArgumentOutOfRangeException">The chance is outside its range.</exception>
    public int RoundsFor(double chance)
    {
        Required.Within(chance, 0, 0.999999);
        var chances = Start();
        var rounds = 0;
        for (; chances[^1] < chance; rounds++)
        {
            chances = Next(chances);
        }

        return rounds;
    }

    /// <summary>Returns the mean number of informed nodes at the start and after each round.</summary>
    /// <param name="rounds">The number of rounds; from 0 to 100,000.</param>
    /// <returns>The initial value, 1, followed by one value per round.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The number is outside its range.</exception>
    public ImmutableArray<double> MeanKnowing(int rounds)
    {
        Required.Within(rounds, 0, 100_000);
        var means = ImmutableArray.CreateBuilder<double>(rounds + 1);
        for (var chances = Start(); ; chances = Next(chances))
        {
            means.Add(chances.Select((chance, knowing) => chance * knowing).Sum());
            if (means.Count > rounds)
            {
                return means.MoveToImmutable();
            }
        }
    }

    private double[] Start()
    {
        var chances = new double[_group.Nodes + 1];
        chances[1] = 1;
        return chances;
    }

    private double[] Next(double[] chances)
    {
        var next = new double[chances.Length];
        next[^1] = chances[^1];
        for (var knowing = 1; knowing < _group.Nodes; knowing++)
        {
            for (var news = 0; chances[knowing] > 0 && news < _rows[knowing].Length; news++)
            {
                next[knowing + news] += chances[knowing] * _rows[knowing][news];
            }
        }

        return next;
    }
}
