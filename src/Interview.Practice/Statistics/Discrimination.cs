namespace Interview.Practice.Statistics;

/// <summary>How well scores on a question correlate with scores on the rest of the test.</summary>
/// <param name="Index">The correlation, from -100% to 100%, or null if the scores don't vary.</param>
/// <param name="Efficiency">
/// The index as a percentage of the maximum possible for these scores, or null if they don't vary.
/// </param>
public sealed record Discrimination(double? Index, double? Efficiency);
