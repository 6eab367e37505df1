using Interview.Simulation.Formulas.Quorums;

namespace Interview.Simulation.Scenarios.Stampede;

/// <summary>The peak number of keys being recomputed concurrently when they expire at random.</summary>
internal static class PeakOverlap
{
    /// <summary>The allowed probability that the actual peak exceeds the bound.</summary>
    private const double TailProbability = 0.01;

    private const double Negligible = 1e-12;

    /// <summary>Returns an upper bound on concurrent recomputations that holds with at least 99% probability.</summary>
    /// <param name="keys">How many keys expire; at least 1.</param>
    /// <param name="chance">
    /// The chance, from 0 to 1, that one key expires while the value of a given other one is computed.
    /// </param>
    /// <remarks>
    /// If m + 1 keys overlap, one expired first and m others expired during its recomputation. With N keys, the
    /// probability of that is at most N times the probability of m or more out of N - 1.
    /// </remarks>
    public static int Keys(int keys, double chance)
    {
        if (chance >= 1)
        {
            return keys;
        }

        var others = keys - 1;
        var chances = new List<double>();
        var minCount = (int)(others * chance);
        var chanceOfCount = Binomial.Exactly(others, minCount, chance);
        for (var count = minCount; count <= others && chanceOfCount > Negligible; count++)
        {
            chances.Add(chanceOfCount);
            chanceOfCount *= (others - count) * chance / ((count + 1) * (1 - chance));
        }

        // Drop the largest counts for as long as their combined probability stays within the allowed tail.
        var remaining = chances.Count;
        var tailChance = 0.0;
        while (remaining > 0 && keys * (tailChance + chances[remaining - 1]) <= TailProbability)
        {
            remaining--;
            tailChance += chances[remaining];
        }

        return minCount + remaining;
    }
}
