namespace Interview.Simulation.Formulas.Detection;

/// <summary>
/// The exact distribution of the rounds that gossip needs to reach every node, computed by dynamic programming.
/// </summary>
/// <remarks>The number of informed nodes is a nondecreasing Markov chain.</remarks>
internal sealed class GossipRounds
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
            var mean = new double[_group.LiveNodes + 1];
            for (var informed = _group.LiveNodes - 1; informed >= 1; informed--)
            {
                var row = _rows[informed];
                var meanRoundsAfter = 0.0;
                for (var newlyInformed = 1; newlyInformed < row.Length; newlyInformed++)
                {
                    meanRoundsAfter += row[newlyInformed] * mean[informed + newlyInformed];
                }

                mean[informed] = (1 + meanRoundsAfter) / (1 - row[0]);
            }

            return new(mean[1],
            [
                new(
                    "One round takes i informed nodes to i + j with probability P(i, j). E counts the remaining "
                    + "rounds.",
                    "E(i) = (1 + sum over j > 0 of P(i, j) E(i + j)) / (1 - P(i, 0)), E(n) = 0"),
                new(
                    "At the start, one node is informed.",
                    $"E(1) = {Figure.Format(mean[1])} with n = {_group.LiveNodes}"),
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
        while (chances[^1] < chance)
        {
            chances = Next(chances);
            rounds++;
        }

        return rounds;
    }

    private double[] Start()
    {
        var chances = new double[_group.LiveNodes + 1];
        chances[1] = 1;
        return chances;
    }

    private double[] Next(double[] chances)
    {
        var next = new double[chances.Length];
        next[^1] = chances[^1];
        for (var informed = 1; informed < _group.LiveNodes; informed++)
        {
            var row = _rows[informed];
            for (var newlyInformed = 0; chances[informed] > 0 && newlyInformed < row.Length; newlyInformed++)
            {
                next[informed + newlyInformed] += chances[informed] * row[newlyInformed];
            }
        }

        return next;
    }
}
