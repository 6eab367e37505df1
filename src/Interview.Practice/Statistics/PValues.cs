namespace Interview.Practice.Statistics;

/// <summary>One-sided p-values: how often chance alone gives a result that's at least as extreme.</summary>
internal static class PValues
{
    /// <summary>Returns the probability of at least this many successes, in the binomial distribution.</summary>
    /// <param name="chance">The probability of one success, between 0 and 1.</param>
    public static double ComputeAtLeast(int successes, int trials, double chance)
    {
        // The terms are logarithms, because the first ones are too small for a double if there are many trials.
        var logTerm = trials * Math.Log(chance);
        var sum = 0.0;
        for (var count = trials; count >= successes; count--)
        {
            sum += Math.Exp(logTerm);
            logTerm += Math.Log(count * (1 - chance) / ((trials - count + 1) * chance));
        }

        return sum;
    }

    /// <summary>Returns the probability that a sample's correlation is at most the observed one.</summary>
    /// <remarks>It uses Fisher's transformation, which makes a sample's correlation nearly normal.</remarks>
    public static double ComputeCorrelationAtMost(double observed, double actual, int count)
    {
        var z = (Math.Atanh(Math.Clamp(observed, -1, 1)) - Math.Atanh(actual)) * Math.Sqrt(count - 3);
        return z < 0 ? ComputeNormalTail(-z) : 1 - ComputeNormalTail(z);
    }

    /// <summary>Abramowitz and Stegun, "Handbook of Mathematical Functions", 26.2.17, for z of at least 0.</summary>
    private static double ComputeNormalTail(double z)
    {
        double[] coefficients = [1.330274429, -1.821255978, 1.781477937, -0.356563782, 0.319381530];
        var t = 1 / (1 + (0.2316419 * z));
        var polynomial = coefficients.Aggregate(0.0, (sum, coefficient) => (sum + coefficient) * t);
        return polynomial * Math.Exp(-z * z / 2) / Math.Sqrt(Math.Tau);
    }
}
