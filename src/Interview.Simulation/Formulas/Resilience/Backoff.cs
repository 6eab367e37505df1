using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Resilience;

/// <summary>Exponential backoff with a cap and jitter. All delays use the base delay's unit.</summary>
/// <remarks>
/// M. Brooker, "Exponential Backoff and Jitter", AWS Architecture Blog, 2015. The exponential delay of retry i,
/// counted from 0, is min(cap, base x 2^i).
/// </remarks>
public sealed record Backoff
{
    /// <summary>Creates a backoff policy.</summary>
    /// <param name="start">The base delay, used for the first retry; greater than 0.</param>
    /// <param name="cap">The longest delay; at least the base.</param>
    /// <param name="jitter">The strategy for randomizing delays.</param>
    /// <exception cref="ArgumentOutOfRangeException">A delay is outside its range.</exception>
    public Backoff(double start, double cap, Jitter jitter)
    {
        Start = Required.Positive(start);
        Cap = Required.Within(cap, start, double.MaxValue);
        Jitter = jitter;
    }

    /// <summary>The base delay.</summary>
    public double Start { get; }

    /// <summary>The longest delay.</summary>
    public double Cap { get; }

    /// <summary>The strategy for randomizing delays.</summary>
    public Jitter Jitter { get; }

    /// <summary>Returns the capped exponential delay before a retry, without jitter.</summary>
    /// <param name="retry">The zero-based retry number.</param>
    /// <exception cref="ArgumentOutOfRangeException">The number is negative.</exception>
    public double Ceiling(int retry)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(retry);
        return Math.Min(Cap, Start * Math.Pow(2, retry));
    }

    /// <summary>Returns the delay before a retry, with jitter applied.</summary>
    /// <param name="retry">The zero-based retry number.</param>
    /// <param name="before">
    /// The previous delay, or the base for the first retry. Only decorrelated jitter uses it.
    /// </param>
    public double Delay(int retry, double before, Xoshiro256 random)
    {
        var ceiling = Ceiling(retry);
        return Jitter switch
        {
            Jitter.None => ceiling,
            Jitter.Full => random.Between(0, ceiling),
            Jitter.Equal => (ceiling / 2) + random.Between(0, ceiling / 2),
            _ => Math.Min(Cap, random.Between(Start, Math.Max(Start, 3 * before))),
        };
    }

    /// <summary>Returns the mean delay before a retry. For decorrelated jitter, the cap must be unreachable.</summary>
    /// <param name="retry">The zero-based retry number.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The retry number is negative, or the jitter is decorrelated and 3^(retry + 1) x base exceeds the cap.
    /// </exception>
    public Explained<double> MeanDelay(int retry)
    {
        var ceiling = Ceiling(retry);
        return Jitter switch
        {
            Jitter.None => MeanAsShareOfCeiling(retry, ceiling, share: 1),
            Jitter.Full => MeanAsShareOfCeiling(retry, ceiling, share: 0.5),
            Jitter.Equal => MeanAsShareOfCeiling(retry, ceiling, share: 0.75),
            _ => DecorrelatedMean(retry),
        };
    }

    /// <summary>Estimates the mean delay before a retry by simulation.</summary>
    /// <param name="retry">The zero-based retry number.</param>
    /// <param name="trials">The number of trials; at least 2.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public MeanEstimate SampleDelay(int retry, int trials, Xoshiro256 random)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(retry);
        return MeanEstimate.Of(trials, () =>
        {
            var delay = Start;
            for (var i = 0; i <= retry; i++)
            {
                delay = Delay(i, delay, random);
            }

            return delay;
        });
    }

    private Explained<double> MeanAsShareOfCeiling(int retry, double ceiling, double share) => new(share * ceiling,
    [
        new("The exponential delay, up to the cap.",
            $"min(cap, base x 2^i) = min({Figure.Format(Cap)}, {Figure.Format(Start)} x 2^{retry}) = "
            + $"{Figure.Format(ceiling)}"),
        new("The mean delay with jitter.",
            $"{Figure.Format(share)} x {Figure.Format(ceiling)} = {Figure.Format(share * ceiling)}"),
    ]);

    private Explained<double> DecorrelatedMean(int retry)
    {
        if (Start * Math.Pow(3, retry + 1) > Cap)
        {
            throw new ArgumentOutOfRangeException(
                nameof(retry),
                retry,
                $"3^(retry + 1) x {Figure.Format(Start)} must be at most the cap {Figure.Format(Cap)}.");
        }

        // m(i) = (base + 3 m(i - 1)) / 2 from m(-1) = base has the solution (2 x 1.5^(i + 1) - 1) base.
        var mean = ((2 * Math.Pow(1.5, retry + 1)) - 1) * Start;
        return new(mean,
        [
            new("Each mean is halfway between the base and three times the previous mean, starting at the base.",
                $"(2 x 1.5^({retry} + 1) - 1) x {Figure.Format(Start)} = {Figure.Format(mean)}"),
        ]);
    }
}
