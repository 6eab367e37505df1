namespace Interview.Benchmarks;

/// <summary>Statistics over measured values.</summary>
internal static class Samples
{
    /// <summary>Returns a quantile: 0.5 is the median, and 1 is the maximum.</summary>
    /// <param name="values">The values, at least one.</param>
    /// <param name="share">From 0 to 1.</param>
    public static double Quantile(this IEnumerable<double> values, double share)
    {
        var ordered = values.Order().ToArray();
        return ordered[Math.Clamp((int)Math.Ceiling(share * ordered.Length) - 1, 0, ordered.Length - 1)];
    }
}
