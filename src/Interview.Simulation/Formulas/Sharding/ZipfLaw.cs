using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Sharding;

/// <summary>A Zipf distribution of key popularity: the key of rank i gets traffic proportional to 1 / i^s.</summary>
/// <remarks>L. Breslau et al., "Web Caching and Zipf-like Distributions", INFOCOM 1999.</remarks>
public sealed class ZipfLaw
{
    /// <summary>The maximum supported number of keys.</summary>
    internal const int MaxKeys = 10_000_000;

    private const int MaxStoredWeights = 1_000_000;

    /// <summary>The weights by rank. Computing a power costs several times as much as the rest of a lookup.</summary>
    private readonly double[] _weights;

    /// <summary>Creates a Zipf distribution.</summary>
    /// <param name="keys">How many keys; from 1 to 10,000,000.</param>
    /// <param name="exponent">The skew (s); from 0 (uniform) to 10.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public ZipfLaw(int keys, double exponent)
    {
        Keys = Required.Within(keys, 1, MaxKeys);
        Exponent = Required.Within(exponent, 0, 10);
        _weights = [.. Enumerable.Range(1, Math.Min(keys, MaxStoredWeights)).Select(rank => Weight(rank))];

        // Add the smallest terms first to limit rounding error.
        for (var rank = keys; rank >= 1; rank--)
        {
            Sum += GetWeight(rank);
        }
    }

    /// <summary>The number of keys.</summary>
    public int Keys { get; }

    /// <summary>The skew exponent s. At 0, all keys are equally popular.</summary>
    public double Exponent { get; }

    /// <summary>The generalized harmonic number: the sum of 1 / i^s over all keys.</summary>
    public double Sum { get; }

    /// <summary>Returns the fraction of requests for the key with a given popularity rank.</summary>
    /// <param name="rank">1 for the most popular key; at most the number of keys.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="rank"/> is outside its range.</exception>
    internal Explained<double> Share(int rank)
    {
        Required.Within(rank, 1, Keys);
        var share = Weight(rank) / Sum;
        return new(share,
        [
            new(
                $"The sum of 1/i^s over the {ProseNumber.Of(Keys)} keys.",
                $"sum of 1/i^{Figure.Format(Exponent, 3)} for i = 1 to {Keys} = {Figure.Format(Sum, 6)}"),
            new(
                $"The share of the key of rank {rank}.",
                $"(1/{rank}^{Figure.Format(Exponent, 3)}) / {Figure.Format(Sum, 6)} = {Figure.Percent(share, 2)}"),
        ]);
    }

    /// <summary>Returns a key's fraction of requests without a derivation, for sums over many keys.</summary>
    internal double ShareOf(int rank) => GetWeight(rank) / Sum;

    /// <summary>Samples the popularity rank of a requested key.</summary>
    /// <remarks>
    /// W. Hörmann, G. Derflinger, "Rejection-Inversion to Generate Variates from Monotone Discrete Distributions", ACM
    /// TOMACS 6(3), 1996: a few draws however many keys there are, and no table of their shares.
    /// </remarks>
    internal int Draw(Xoshiro256 random)
    {
        var low = Integral(1.5) - 1;
        var high = Integral(Keys + 0.5);
        while (true)
        {
            var area = low + (random.NextDouble() * (high - low));
            var rank = Math.Clamp(Math.Round(Inverse(area)), 1, Keys);
            if (area >= Integral(rank + 0.5) - Weight(rank))
            {
                return (int)rank;
            }
        }
    }

    private double Weight(double rank) => Exponent switch
    {
        0 => 1,
        1 => 1 / rank,
        _ => Math.Pow(rank, -Exponent),
    };

    /// <summary>An integral of 1 / x^s, from 1 to x.</summary>
    private double Integral(double x) => Exponent == 1
        ? Math.Log(x)
        : (Math.Pow(x, 1 - Exponent) - 1) / (1 - Exponent);

    private double Inverse(double area) => Exponent == 1
        ? Math.Exp(area)
        : Math.Pow(1 + (area * (1 - Exponent)), 1 / (1 - Exponent));

    private double GetWeight(int rank) => rank <= _weights.Length ? _weights[rank - 1] : Weight(rank);
}
