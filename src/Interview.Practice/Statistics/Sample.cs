namespace Interview.Practice.Statistics;

/// <summary>Population estimates from a sample of scores. Each is null if the sample is too small.</summary>
public sealed class Sample
{
    /// <summary>The threshold below which a covariance is floating-point noise.</summary>
    private const double RoundingTolerance = 1e-12;

    private readonly double[] _deviations;

    /// <summary>Creates a sample. Samples to be compared must list the same people in the same order.</summary>
    public Sample(double[] scores)
    {
        Mean = scores.Length == 0 ? null : scores.Average();
        var mean = Mean ?? 0;
        _deviations = new double[scores.Length];
        for (var i = 0; i < scores.Length; i++)
        {
            _deviations[i] = scores[i] - mean;
        }

        Variance = Covariance(this);
    }

    public double? Mean { get; }

    public double? Median
    {
        get
        {
            if (Mean is null)
            {
                return null;
            }

            var lowerMiddle = SortedDeviations[(SortedDeviations.Length - 1) / 2];
            var upperMiddle = SortedDeviations[SortedDeviations.Length / 2];
            return Mean + ((lowerMiddle + upperMiddle) / 2);
        }
    }

    public double? Variance { get; }

    public double? StandardDeviation => Root(Variance);

    /// <summary>The skewness: the scaled third k-statistic, positive for a long upper tail.</summary>
    public double? Skewness
    {
        get
        {
            if (Count < 3)
            {
                return null;
            }

            var k3 = Count * SumPowers(3) / ((Count - 1) * (Count - 2));
            return Ratio(k3, Variance * StandardDeviation);
        }
    }

    /// <summary>The excess kurtosis: the scaled fourth k-statistic, positive for heavy tails.</summary>
    public double? Kurtosis
    {
        get
        {
            if (Count < 4)
            {
                return null;
            }

            var numerator = (Count * (Count + 1) * SumPowers(4)) - (3 * (Count - 1) * SumPowers(2) * SumPowers(2));
            var k4 = numerator / ((Count - 1) * (Count - 2) * (Count - 3));
            return Ratio(k4, Variance * Variance);
        }
    }

    private double Count => _deviations.Length;

    private double[] SortedDeviations => field ??= Sort(_deviations);

    /// <summary>A fraction; null if it would divide by 0.</summary>
    internal static double? Ratio(double? part, double? whole) => whole == 0 ? null : part / whole;

    /// <summary>Returns the square root, or null for a negative value.</summary>
    internal static double? Root(double? square) => square >= 0 ? Math.Sqrt(square.Value) : null;

    /// <summary>Returns the sample covariance, or null for fewer than two scores.</summary>
    internal double? Covariance(Sample right) => Covariance(_deviations, right._deviations);

    /// <summary>Returns the maximum possible covariance, with both samples sorted.</summary>
    internal double? GreatestCovariance(Sample right) => Covariance(SortedDeviations, right.SortedDeviations);

    private static double[] Sort(double[] values)
    {
        double[] sorted = [.. values];
        Array.Sort(sorted);
        return sorted;
    }

    private static double? Covariance(double[] left, double[] right)
    {
        if (left.Length < 2)
        {
            return null;
        }

        var sum = 0.0;
        for (var i = 0; i < left.Length; i++)
        {
            sum += left[i] * right[i];
        }

        var covariance = sum / (left.Length - 1);
        return Math.Abs(covariance) < RoundingTolerance ? 0 : covariance;
    }

    private double SumPowers(int exponent) => _deviations.Sum(deviation => Math.Pow(deviation, exponent));
}
