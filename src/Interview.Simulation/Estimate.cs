namespace Interview.Simulation;

/// <summary>A Monte Carlo estimate of a probability, from seeded trials.</summary>
public sealed record Estimate
{
    /// <summary>The z-score for a 95% confidence interval.</summary>
    private const double Z = 1.959963984540054;

    private readonly Lazy<(long Hits, long Trials)> _counts;

    /// <summary>Creates an estimate from hit and trial counts.</summary>
    /// <param name="hits">
    /// The number of trials in which the event occurred; from 0 to <paramref name="trials"/>.
    /// </param>
    /// <param name="trials">The number of trials; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public Estimate(long hits, long trials)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(trials, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(hits);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(hits, trials);
        _counts = new((hits, trials));
    }

    /// <summary>Runs the trials on first use. Most callers need only a fact's exact value.</summary>
    internal Estimate(Func<Estimate> sample)
    {
        _counts = new(() => sample()._counts.Value);
    }

    /// <summary>The number of trials in which the event occurred.</summary>
    public long Hits => _counts.Value.Hits;

    /// <summary>The number of trials; at least 1.</summary>
    public long Trials => _counts.Value.Trials;

    /// <summary>The estimated probability: hits divided by trials.</summary>
    public double Share => (double)Hits / Trials;

    /// <summary>The 95% Wilson confidence interval for the probability.</summary>
    /// <remarks>
    /// E. B. Wilson, "Probable Inference, the Law of Succession, and Statistical Inference", JASA 22, 1927. Unlike the
    /// normal approximation, it stays within 0 to 1 and doesn't collapse to a point when there are no hits.
    /// </remarks>
    public Interval Likely
    {
        get
        {
            var spread = Z * Z / Trials;
            var center = (Share + (spread / 2)) / (1 + spread);
            var halfWidth = Math.Sqrt((Share * (1 - Share) * spread) + (spread * spread / 4)) / (1 + spread);

            // With no hits, or only hits, rounding would put that bound slightly off 0 or 1.
            var low = Hits == 0 ? 0 : center - halfWidth;
            var high = Hits == Trials ? 1 : center + halfWidth;
            return new Interval(low, high);
        }
    }

    /// <inheritdoc/>
    public bool Equals(Estimate? other) => other is not null && Hits == other.Hits && Trials == other.Trials;

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((int)((Hits * 31) + Trials));
}

/// <summary>A closed numeric interval.</summary>
/// <param name="Low">The lower bound.</param>
/// <param name="High">The upper bound.</param>
public sealed record Interval(double Low, double High);
