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
public sealed record EarlyRefreshes(EarlyRefresh Rule, int Rate, double LifeSeconds)
{
    /// <summary>Early requests whose combined refresh probability is below this are ignored.</summary>
    private const double Negligible = 1e-7;

    /// <summary>The number of requests per second; from 1 to 10,000.</summary>
    public int Rate { get; } = Required.Within(Rate, 1, 10_000);

    /// <summary>The cached value's TTL in seconds; from 0.001 to 3600.</summary>
    public double LifeSeconds { get; } = Required.Within(LifeSeconds, 0.001, 3600);

    private double Scale => Rule.Beta * Rule.ComputeSeconds * Rate;

    /// <summary>The factor by which the refresh probability grows per request, capped to stay finite.</summary>
    private double Step => Math.Exp(Math.Min(700, 1 / Scale));

    /// <summary>The number of other requests that arrive during one recomputation.</summary>
    private int Window =>
        (int)(Stampede.Misses(Rate, Math.Max(1, (int)Math.Round(Rule.ComputeSeconds * 1000))).Value - 1);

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
            var (step, window) = (Step, Window);
            var (none, mean, chance) = (1.0, 0.0, Math.Exp(-Earliest / Scale));

            // These recomputations finish before expiration, so every overlapping request is also early.
            var sumOfAll = step * (Math.Pow(step, window) - 1) / (step - 1);
            var left = Earliest;
            for (; left > window && none > Negligible; left--)
            {
                mean += none * chance * (1 + (chance * sumOfAll));
                none *= 1 - chance;
                chance *= step;
            }

            for (; left > 0 && none > Negligible; left--)
            {
                var (early, late) = ((1 - (chance * step)) / (step - 1), window - (left - 1));
                mean += none * chance * (1 + early + late);
                none *= 1 - chance;
                chance *= step;
            }

            return (mean + (none * (window + 1)), 1 - none);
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
        var (step, chance, none) = (Step, Math.Exp(-Earliest / Scale), 1.0);
        var (left, drawn) = (Earliest, 1 - random.NextDouble());

        // Find the first refresh by inverse transform sampling, which needs only one random number.
        for (; left > 0 && (none *= 1 - chance) >= drawn; left--)
        {
            chance *= step;
        }

        var last = left - Window;
        var all = new List<double> { (double)left / Rate };
        for (left--; left >= last; left--)
        {
            if (left <= 0 || random.Happens(Math.Exp(-left / Scale)))
            {
                all.Add((double)left / Rate);
            }
        }

        return [.. all];
    }
}
