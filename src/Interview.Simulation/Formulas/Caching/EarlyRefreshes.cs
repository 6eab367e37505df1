using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Caching;

/// <summary>
/// Models how often a key is recomputed in one TTL period, with early refresh and evenly spaced requests.
/// </summary>
/// <remarks>
/// The first refresh takes delta seconds. Meanwhile, each request decides independently, and any that finds the value
/// expired also recomputes it. Requests are 1 / rate apart, and one arrives exactly at expiration.
/// </remarks>
/// <param name="Rule">The early refresh policy.</param>
/// <param name="Rate">The number of requests per second; from 1 to 10,000.</param>
/// <param name="LifeSeconds">The cached value's TTL in seconds; from 0.001 to 3600.</param>
internal sealed record EarlyRefreshes(EarlyRefresh Rule, int Rate, double LifeSeconds)
{
    /// <summary>Early requests whose combined refresh probability is below this are ignored.</summary>
    private const double Negligible = 1e-7;

    /// <summary>A safe argument for <see cref="Math.Exp"/>, which overflows at about 709.8.</summary>
    private const double MaxExponent = 700;

    /// <summary>Blocks are skipped only while a block's combined refresh probability is below this.</summary>
    private const double MaxBlockChance = 0.02;

    /// <summary>The number of requests per second; from 1 to 10,000.</summary>
    public int Rate { get; } = Required.Within(Rate, 1, 10_000);

    /// <summary>The cached value's TTL in seconds; from 0.001 to 3600.</summary>
    public double LifeSeconds { get; } = Required.Within(LifeSeconds, 0.001, 3600);

    /// <summary>The number of requests over which the refresh probability grows by a factor of e.</summary>
    private double Scale => Rule.Beta * Rule.ComputeSeconds * Rate;

    /// <summary>The factor by which the refresh probability grows per request, capped to stay finite.</summary>
    private double Step => Math.Exp(Math.Min(MaxExponent, 1 / Scale));

    /// <summary>The number of other requests that arrive during one recomputation.</summary>
    private int Window => (int)(Stampede.Misses(Rate, ComputeMs).Value - 1);

    private int ComputeMs => Math.Max(1, (int)Math.Round(Rule.ComputeSeconds * 1000));

    /// <summary>The first request to consider, counting back from expiration.</summary>
    private int Earliest
    {
        get
        {
            var relevant = Scale * Math.Log(Math.Max(Math.E, Scale / Negligible));
            return (int)Math.Min(Math.Floor(LifeSeconds * Rate), Math.Ceiling(relevant));
        }
    }

    /// <summary>The mean number of recomputations, and the probability that one starts before expiration.</summary>
    /// <remarks>
    /// Exact except for negligible terms. Sums each request's probability of refreshing first, times the expected
    /// refreshes during its recomputation (a geometric series).
    /// </remarks>
    public (double Mean, double EarlyShare) Expected
    {
        get
        {
            var step = Step;
            var window = Window;
            var (left, noRefreshChance, weightedChance) = SkipBlocks(Negligible);
            var chance = Math.Exp(-left / Scale);

            // These recomputations finish before expiration, so every overlapping request is also early.
            var geometricSum = step * (Math.Pow(step, window) - 1) / (step - 1);
            var mean = left == Earliest ? 0 : 1 - noRefreshChance + (weightedChance * geometricSum);
            for (; left > window && noRefreshChance > Negligible; left--)
            {
                mean += noRefreshChance * chance * (1 + (chance * geometricSum));
                noRefreshChance *= 1 - chance;
                chance *= step;
            }

            for (; left > 0 && noRefreshChance > Negligible; left--)
            {
                var early = (1 - (chance * step)) / (step - 1);
                var late = window - (left - 1);
                mean += noRefreshChance * chance * (1 + early + late);
                noRefreshChance *= 1 - chance;
                chance *= step;
            }

            // If the loops stopped early, the negligible rest is still refreshed long before it could cause a stampede.
            var remainingRefreshes = left > window ? 1 : window + 1;
            return (mean + (noRefreshChance * remainingRefreshes), 1 - noRefreshChance);
        }
    }

    /// <summary>Simulates one TTL period and returns the number of recomputations.</summary>
    public int Sample(Xoshiro256 random) => Refreshes(random).Length;

    /// <summary>
    /// Simulates one TTL period and returns each recomputation's start in seconds before expiration (negative if
    /// after).
    /// </summary>
    public double[] Refreshes(Xoshiro256 random)
    {
        var step = Step;
        var drawn = 1 - random.NextDouble();
        var (left, noRefreshChance, _) = SkipBlocks(drawn);
        var chance = Math.Exp(-left / Scale);

        // Find the first refresh by inverse transform sampling, which needs only one random number.
        for (; left > 0; left--)
        {
            noRefreshChance *= 1 - chance;
            if (noRefreshChance < drawn)
            {
                break;
            }

            chance *= step;
        }

        var last = left - Window;
        var starts = new List<double> { (double)left / Rate };
        for (left--; left >= last; left--)
        {
            chance *= step;
            if (left <= 0 || random.Happens(chance))
            {
                starts.Add((double)left / Rate);
            }
        }

        return [.. starts];
    }

    /// <summary>
    /// Passes over a hot key's millions of early requests in blocks, within which the chance varies by only 0.1%.
    /// </summary>
    /// <returns>
    /// The next request; the probability of no refresh so far, which stays above <paramref name="minNoRefreshChance"/>;
    /// and the sum of each skipped request's chance, weighted by the probability that it refreshes first.
    /// </returns>
    private (int Left, double NoRefreshChance, double WeightedChance) SkipBlocks(double minNoRefreshChance)
    {
        var size = (int)(Scale / 1000);
        var growth = Math.Exp(size / Scale);
        var last = Window + size;
        var left = Earliest;
        var chance = Math.Exp((((size - 1) / 2.0) - left) / Scale);
        var noRefreshChance = 1.0;
        var weightedChance = 0.0;
        for (; size > 1 && left > last && size * chance < MaxBlockChance; left -= size)
        {
            // The first three terms of 1 - (1 - chance)^size.
            var correction = 1 - ((size - 1) * chance / 2 * (1 - ((size - 2) * chance / 3)));
            var firstRefreshChance = noRefreshChance * size * chance * correction;
            if (noRefreshChance - firstRefreshChance <= minNoRefreshChance)
            {
                break;
            }

            weightedChance += firstRefreshChance * chance;
            noRefreshChance -= firstRefreshChance;
            chance *= growth;
        }

        return (left, noRefreshChance, weightedChance);
    }
}
