namespace Interview.Practice.Statistics;

/// <summary>Population estimates from a sample of scores. Each is null if the sample is too small.</summary>
internal sealed class Sample
{
    /// <summary>The threshold below which a covariance is floating-point noise.</summary>
    private const double Rounding = 1e-12;

    private readonly double[] _deviations;
    private readonly double[] _sorted;

    /// <summary>Creates a sample. Samples to be compared must list the same people in the same order.</summary>
    public Sample(double[] marks)
    {
        Mean = marks.Length == 0 ? null : marks.Average();
        _deviations = Array.ConvertAll(marks, mark => mark - Mean!.Value);
        _sorted = [.. _deviations];
        Array.Sort(_sorted);
        Variance = Covariance(this);
    }

    public double? Mean { get; }

    public double? Median => Mean is null
        ? null
        : Mean + ((_sorted[(_sorted.Length - 1) / 2] + _sorted[_sorted.Length / 2]) / 2);

    public double? Variance { get; }

    public double? StandardDeviation => Root(Variance);

    /// <summary>The skewness: the scaled third k-statistic, positive for a long upper tail.</summary>
    public double? Skewness => Count < 3
        ? null
        : Ratio(Count * Powers(3) / ((Count - 1) * (Count - 2)), Variance * StandardDeviation);

    /// <summary>The excess kurtosis: the scaled fourth k-statistic, positive for heavy tails.</summary>
    public double? Kurtosis
    {
        get
        {
            if (Count < 4)
            {
                return null;
            }

            return Ratio(
                ((Count * (Count + 1) * Powers(4)) - (3 * (Count - 1) * Powers(2) * Powers(2)))
                    / ((Count - 1) * (Count - 2) * (Count - 3)),
                Variance * Variance);
        }
    }

    private double Count => _deviations.Length;

    /// <summary>A fraction; null if it would divide by 0.</summary>
    public static double? Ratio(double? part, double? whole) => whole == 0 ? null : part / whole;

    /// <summary>Returns the square root, or null for a negative value.</summary>
    public static double? Root(double? square) => square >= 0 ? Math.Sqrt(square.Value) : null;

    /// <summary>Returns the sample covariance, or null for fewer than two scores.</summary>
    public double? Covariance(Sample right) => Covariance(_deviations, right._deviations);

    /// <summary>Returns the maximum possible covariance, with both samples sorted.</summary>
    public double? GreatestCovariance(Sample right) => Covariance(_sorted, right._sorted);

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
        return Math.Abs(covariance) < Rounding ? 0 : covariance;
    }

    private double Powers(int exponent) => _deviations.Sum(deviation => Math.Pow(deviation, exponent));
}
