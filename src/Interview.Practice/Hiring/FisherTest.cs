namespace Interview.Practice.Hiring;

/// <summary>Fisher's exact test for a difference between two groups' selection rates.</summary>
/// <remarks>Fisher, The Design of Experiments (1935), chapter II; two-sided as in R's <c>fisher.test</c>.</remarks>
internal static class FisherTest
{
    /// <summary>Tables that are equally likely may differ by this much after rounding.</summary>
    private const double Tolerance = 1e-7;

    /// <summary>Returns the two-sided p-value, from 0 to 1.</summary>
    public static double PValue(GroupCount first, GroupCount second)
    {
        var advanced = first.Advanced + second.Advanced;
        var min = Math.Max(0, advanced - second.All);
        var max = Math.Min(advanced, first.All);

        // Logarithms of the hypergeometric probabilities, up to a constant: factorials would overflow.
        var logs = new double[max - min + 1];
        for (var count = min; count < max; count++)
        {
            var ratio = (double)(first.All - count) * (advanced - count)
                / ((count + 1.0) * (second.All - advanced + count + 1));
            logs[count - min + 1] = logs[count - min] + Math.Log(ratio);
        }

        var highest = logs.Max();
        var observed = logs[first.Advanced - min];
        var atLeastAsExtreme = logs.Where(log => log <= observed + Tolerance).Sum(log => Math.Exp(log - highest));
        var total = logs.Sum(log => Math.Exp(log - highest));
        return atLeastAsExtreme / total;
    }
}
