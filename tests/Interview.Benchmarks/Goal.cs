namespace Interview.Benchmarks;

/// <summary>The target for a measured value.</summary>
/// <param name="Text">The goal with its unit.</param>
/// <param name="IsMet">Whether the goal is met, or null if that can't be checked automatically.</param>
internal sealed record Goal(string Text, bool? IsMet = null)
{
    /// <summary>Creates a goal with an upper bound.</summary>
    /// <param name="unit">The unit of the value and the bound.</param>
    /// <param name="of">The name of the statistic, such as <c>p99</c>.</param>
    public static Goal AtMost(double value, double max, string unit, string of = "") =>
        new($"{of} ≤ {max:#,0.##} {unit}".Trim(), value <= max);

    /// <summary>Creates a goal of zero occurrences.</summary>
    /// <param name="count">The number of occurrences.</param>
    /// <param name="what">The plural name of the event.</param>
    public static Goal None(int count, string what) => new($"no {what}", count == 0);

    /// <summary>Creates a goal with a lower bound.</summary>
    /// <param name="unit">The unit of the value and the bound.</param>
    public static Goal AtLeast(double value, double min, string unit) =>
        new($"≥ {min:#,0.##} {unit}", value >= min);
}
