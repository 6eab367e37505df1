using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Caching;

/// <summary>Probabilistic early refresh (XFetch): each request may renew a value before it expires.</summary>
/// <remarks>
/// A. Vattani, F. Chierichetti, K. Lowenstein, "Optimal Probabilistic Cache Stampede Prevention", VLDB 2015: a request
/// renews the value when now - beta x delta x ln(random) reaches the expiry. Requests need not know of each other.
/// </remarks>
internal sealed record EarlyRefresh
{
    /// <summary>Creates an early refresh policy.</summary>
    /// <param name="computeSeconds">The time to recompute the cached value (delta), in seconds; greater than 0.</param>
    /// <param name="beta">The eagerness factor: higher values refresh earlier. Greater than 0, and usually 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public EarlyRefresh(double computeSeconds, double beta)
    {
        ComputeSeconds = Required.Positive(computeSeconds);
        Beta = Required.Positive(beta);
    }

    /// <summary>The time to recompute the cached value (delta), in seconds; greater than 0.</summary>
    public double ComputeSeconds { get; }

    /// <summary>The eagerness factor: higher values refresh earlier. Greater than 0, and usually 1.</summary>
    public double Beta { get; }

    /// <summary>Returns the probability that a request refreshes the cached value.</summary>
    /// <param name="remainingSeconds">The remaining TTL; 0 or less if the value has expired.</param>
    public Explained<double> Chance(double remainingSeconds)
    {
        var scale = Beta * ComputeSeconds;
        var chance = Math.Min(1, Math.Exp(-remainingSeconds / scale));
        return new(chance,
        [
            new("A request refreshes the value when -beta x delta x ln(random) is at least the time that remains.",
                $"exp(-{Figure.Format(remainingSeconds)} / ({Figure.Format(Beta)} x "
                + $"{Figure.Format(ComputeSeconds)})) = "
                + $"{Figure.Format(chance)}"),
        ]);
    }

    /// <summary>Randomly decides whether a request refreshes the cached value.</summary>
    /// <param name="remainingSeconds">The remaining TTL; 0 or less if the value has expired.</param>
    public bool Renews(double remainingSeconds, Xoshiro256 random) =>
        random.Exponential(Beta * ComputeSeconds) >= remainingSeconds;

    /// <summary>Estimates by simulation the probability that a request refreshes the cached value.</summary>
    /// <param name="remainingSeconds">The remaining TTL; 0 or less if the value has expired.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    public Estimate SampleChance(double remainingSeconds, int trials, Xoshiro256 random) =>
        Draw.Share(trials, () => Renews(remainingSeconds, random));
}
