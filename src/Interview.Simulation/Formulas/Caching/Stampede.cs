namespace Interview.Simulation.Formulas.Caching;

/// <summary>Calculates the size of a cache stampede when a hot key expires without protection.</summary>
/// <remarks>
/// R. Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013, section 3.2.1 ("thundering herds").
/// </remarks>
internal static class Stampede
{
    /// <summary>Returns the number of requests that miss the cache before the first recomputation finishes.</summary>
    /// <param name="rate">The requests per second, evenly spaced from expiration; from 1 to 1,000,000.</param>
    /// <param name="computeMs">How long the value takes to compute, in milliseconds; from 1 to 86,400,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<long> Misses(int rate, int computeMs)
    {
        Required.Within(rate, 1, 1_000_000);
        Required.Within(computeMs, 1, 86_400_000);
        var misses = (((long)rate * computeMs) + 999) / 1000;
        return new(misses,
        [
            new("Requests at 0, 1 / rate, 2 / rate, ... until the value is cached.",
                $"ceil({rate}/s x {Figure.Format(computeMs / 1000.0)} s) = {misses}"),
        ]);
    }
}
