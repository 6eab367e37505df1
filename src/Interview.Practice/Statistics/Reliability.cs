namespace Interview.Practice.Statistics;

/// <summary>The part of <see cref="TestStatistics"/> that a margin of error needs, which takes no sorting.</summary>
/// <param name="Count">The number of test takers.</param>
/// <param name="Alpha">Cronbach's alpha: 1 if the questions vary together, and 0 if they're independent.</param>
/// <param name="StandardDeviation">The standard deviation of the totals, in points.</param>
public sealed record Reliability(int Count, double? Alpha, double? StandardDeviation)
{
    /// <inheritdoc cref="TestStatistics.InternalConsistency"/>
    public double? InternalConsistency => 100 * Alpha;

    /// <inheritdoc cref="TestStatistics.ErrorRatio"/>
    public double? ErrorRatio => 100 * Sample.Root(1 - Alpha);

    /// <inheritdoc cref="TestStatistics.StandardError"/>
    public double? StandardError => ErrorRatio * StandardDeviation / 100;

    /// <summary>Computes the reliability from the scores on each question, and the totals.</summary>
    /// <remarks>L. J. Cronbach, "Coefficient alpha and the internal structure of tests", Psychometrika, 1951.</remarks>
    public static Reliability Of(int count, Sample[] items, Sample total)
    {
        var alpha = Sample.Ratio(items.Length, items.Length - 1)
            * (1 - Sample.Ratio(items.Sum(item => item.Variance), total.Variance));

        // Rounding can push alpha above 1.
        return new Reliability(count, alpha > 1 ? 1 : alpha, total.StandardDeviation);
    }
}
