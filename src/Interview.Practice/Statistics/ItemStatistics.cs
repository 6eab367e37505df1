namespace Interview.Practice.Statistics;

/// <summary>The item analysis statistics for one question of a test.</summary>
/// <param name="Count">The number of test takers.</param>
/// <param name="Facility">The mean score as a percentage of the maximum, or null without test takers or points.</param>
/// <param name="StandardDeviation">The standard deviation in points, or null for fewer than two people.</param>
/// <param name="EffectiveWeight">
/// The question's percentage contribution to the spread of totals, or null if it reduces the spread.
/// </param>
/// <param name="UncheckedDiscrimination">
/// The discrimination regardless of sample size. For small samples, it's noise.
/// </param>
public sealed record ItemStatistics(
    int Count,
    double? Facility,
    double? StandardDeviation,
    double? EffectiveWeight,
    Discrimination UncheckedDiscrimination)
{
    /// <summary>The minimum number of test takers for reporting discrimination.</summary>
    public const int MinForDiscrimination = 10;

    /// <summary>The discrimination to show; null for fewer than 10 people.</summary>
    public Discrimination? Discrimination => Count < MinForDiscrimination ? null : UncheckedDiscrimination;
}
