using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Caching;

/// <summary>Models how TTL jitter spreads out the expiration of keys that were cached at the same time.</summary>
internal sealed record ExpirySpread
{
    /// <summary>Creates a TTL jitter model.</summary>
    /// <param name="keys">How many were stored together; from 1 to 100,000,000.</param>
    /// <param name="lifeSeconds">Their time to live; more than 0.</param>
    /// <param name="jitter">
    /// The maximum fraction of the TTL that is added or subtracted, uniformly at random; from 0 to 1.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public ExpirySpread(int keys, double lifeSeconds, double jitter)
    {
        Keys = Required.Within(keys, 1, 100_000_000);
        LifeSeconds = Required.Positive(lifeSeconds);
        Jitter = Required.Within(jitter, 0, 1);
    }

    /// <summary>The number of keys.</summary>
    public int Keys { get; }

    /// <summary>The TTL in seconds, before jitter.</summary>
    public double LifeSeconds { get; }

    /// <summary>
    /// The maximum fraction of the TTL that is added or subtracted, uniformly at random; from 0 to 1.
    /// </summary>
    public double Jitter { get; }

    /// <summary>The seconds from the first possible expiry to the last.</summary>
    public Explained<double> Seconds
    {
        get
        {
            var seconds = 2 * Jitter * LifeSeconds;
            return new(seconds,
            [
                new("Jitter applies in both directions.",
                    $"2 x {Figure.Format(Jitter)} x {Figure.Format(LifeSeconds)} s = {Figure.Format(seconds)} s"),
            ]);
        }
    }

    /// <summary>
    /// The mean expirations per second during the spread, or null if there is no jitter and all keys expire together.
    /// </summary>
    public Explained<double?> PerSecond
    {
        get
        {
            var seconds = Seconds;
            if (seconds.Value == 0)
            {
                return new(null,
                [
                    .. seconds.Steps,
                    new("Without jitter, all keys expire at the same time.", $"{Keys} at once"),
                ]);
            }

            return new(Keys / seconds.Value,
            [
                .. seconds.Steps,
                new("The keys expire evenly over that time.",
                    $"{Keys} / {Figure.Format(seconds.Value)} s = {Figure.Format(Keys / seconds.Value)} a second"),
            ]);
        }
    }

    /// <summary>Estimates by simulation the fraction of keys that expire in the middle tenth of the spread.</summary>
    public Estimate SampleMiddleTenth(Xoshiro256 random) => Draw.Share(Keys, () =>
    {
        var expiry = random.Between(LifeSeconds * (1 - Jitter), LifeSeconds * (1 + Jitter));
        var halfOfMiddleTenth = Seconds.Value / 20;
        return Math.Abs(expiry - LifeSeconds) < halfOfMiddleTenth;
    });
}
