using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>A probability distribution of message latency.</summary>
/// <remarks>Latencies are capped at 10^15 microseconds, about 30 years.</remarks>
public abstract record Latency
{
    /// <summary>Samples a latency, in microseconds.</summary>
    /// <param name="random">The random number generator.</param>
    /// <returns>A time in microseconds, at least 0.</returns>
    public abstract long Draw(Xoshiro256 random);

    /// <summary>Rounds to whole microseconds, capped at the maximum.</summary>
    private protected static long RoundAndCap(double microseconds) =>
        microseconds >= MaxMicroseconds ? MaxMicroseconds : (long)Math.Round(microseconds);

    private protected static long RequireNonNegative(long number, string name) =>
        Cluster.InRange(number, 0, MaxMicroseconds, name);

    private protected static double RequireNonNegative(double number, string name) =>
        Cluster.InRange(number, 0, MaxMicroseconds, name);

    internal static double RequirePositive(double number, string name)
    {
        if (number is > 0 and < double.PositiveInfinity)
        {
            return number;
        }

        throw new ArgumentOutOfRangeException(name, number, $"{name} must be greater than 0 and finite.");
    }

    /// <summary>Longer than any run, yet small enough that adding two can't overflow.</summary>
    private const long MaxMicroseconds = 1_000_000_000_000_000;
}

/// <summary>A fixed message latency.</summary>
/// <param name="Microseconds">The latency; at least 0.</param>
/// <exception cref="ArgumentOutOfRangeException">The number is out of range.</exception>
public sealed record ConstantLatency(long Microseconds) : Latency
{
    /// <summary>The latency in microseconds; at least 0.</summary>
    public long Microseconds { get; } = RequireNonNegative(Microseconds, nameof(Microseconds));

    /// <inheritdoc/>
    public override long Draw(Xoshiro256 random) => Microseconds;
}

/// <summary>A latency distributed uniformly over a range of whole microseconds.</summary>
/// <param name="ShortestMicroseconds">The minimum latency in microseconds; at least 0.</param>
/// <param name="LongestMicroseconds">
/// The maximum latency in microseconds; at least the minimum, and less than 2^31 above it.
/// </param>
/// <exception cref="ArgumentOutOfRangeException">A number is out of range.</exception>
public sealed record UniformLatency(long ShortestMicroseconds, long LongestMicroseconds) : Latency
{
    /// <summary>The minimum latency in microseconds; at least 0.</summary>
    public long ShortestMicroseconds { get; } = RequireNonNegative(ShortestMicroseconds, nameof(ShortestMicroseconds));

    /// <summary>The maximum latency in microseconds; at least the minimum, and less than 2^31 above it.</summary>
    public long LongestMicroseconds { get; } = Cluster.InRange(
        LongestMicroseconds,
        ShortestMicroseconds,
        ShortestMicroseconds + (double)(int.MaxValue - 1),
        nameof(LongestMicroseconds));

    /// <inheritdoc/>
    public override long Draw(Xoshiro256 random) =>
        ShortestMicroseconds + random.Below((int)(LongestMicroseconds - ShortestMicroseconds) + 1);
}

/// <summary>An exponentially distributed (memoryless) latency: usually short, occasionally long.</summary>
/// <param name="MeanMicroseconds">The mean; at least 0.</param>
/// <exception cref="ArgumentOutOfRangeException">The number is out of range.</exception>
public sealed record ExponentialLatency(double MeanMicroseconds) : Latency
{
    /// <summary>The mean in microseconds; at least 0.</summary>
    public double MeanMicroseconds { get; } = RequireNonNegative(MeanMicroseconds, nameof(MeanMicroseconds));

    /// <inheritdoc/>
    public override long Draw(Xoshiro256 random) => RoundAndCap(-MeanMicroseconds * Math.Log(1 - random.NextDouble()));
}

/// <summary>A Pareto-distributed latency, which has a long tail.</summary>
/// <param name="ShortestMicroseconds">The minimum latency (the scale x_m) in microseconds; greater than 0.</param>
/// <param name="Shape">The shape alpha; greater than 0. Smaller values give a longer tail.</param>
/// <exception cref="ArgumentOutOfRangeException">A number is out of range.</exception>
public sealed record ParetoLatency(double ShortestMicroseconds, double Shape) : Latency
{
    /// <summary>The minimum latency (the scale x_m) in microseconds; greater than 0.</summary>
    public double ShortestMicroseconds { get; } = RequirePositive(ShortestMicroseconds, nameof(ShortestMicroseconds));

    /// <summary>The shape alpha; greater than 0. Smaller values give a longer tail.</summary>
    public double Shape { get; } = RequirePositive(Shape, nameof(Shape));

    /// <inheritdoc/>
    public override long Draw(Xoshiro256 random) =>
        RoundAndCap(ShortestMicroseconds * Math.Pow(1 - random.NextDouble(), -1 / Shape));
}

/// <summary>A weighted mixture of latency distributions, such as a separately fitted body and tail.</summary>
/// <param name="Parts">The distributions and their positive weights; at least one.</param>
/// <exception cref="ArgumentException">There are no parts.</exception>
public sealed record MixedLatency(ImmutableArray<WeightedLatency> Parts) : Latency
{
    /// <summary>The distributions with their weights; at least one.</summary>
    public ImmutableArray<WeightedLatency> Parts { get; } = RequireNonEmpty(Parts, nameof(Parts));

    /// <summary>The one-way latency between replicas of LinkedIn's SSD-backed store.</summary>
    /// <remarks>
    /// P. Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums", VLDB 2012, table 3:
    /// 91.22% Pareto with x_m = 0.235 ms and alpha = 10, and 8.78% exponential with a rate of 1.66 per millisecond.
    /// </remarks>
    public static MixedLatency LinkedInSolidState { get; } = new(
        [new(.9122, new ParetoLatency(235, 10)), new(.0878, new ExponentialLatency(1000 / 1.66))]);

    /// <inheritdoc/>
    public override long Draw(Xoshiro256 random)
    {
        var total = 0.0;
        foreach (var part in Parts)
        {
            total += part.Weight;
        }

        var drawn = random.NextDouble() * total;
        foreach (var part in Parts)
        {
            drawn -= part.Weight;
            if (drawn < 0)
            {
                return part.Latency.Draw(random);
            }
        }

        return Parts[^1].Latency.Draw(random);
    }

    private static ImmutableArray<WeightedLatency> RequireNonEmpty(ImmutableArray<WeightedLatency> parts, string name)
    {
        if (parts.IsDefaultOrEmpty)
        {
            throw new ArgumentException("A mixture needs at least one part.", name);
        }

        return parts;
    }
}

/// <summary>A latency distribution and its weight in a mixture.</summary>
/// <param name="Weight">The relative weight in the mixture; greater than 0.</param>
/// <param name="Latency">The distribution.</param>
/// <exception cref="ArgumentOutOfRangeException">The weight is out of range.</exception>
public sealed record WeightedLatency(double Weight, Latency Latency)
{
    /// <summary>The relative weight in the mixture; greater than 0.</summary>
    public double Weight { get; } = Latency.RequirePositive(Weight, nameof(Weight));
}
