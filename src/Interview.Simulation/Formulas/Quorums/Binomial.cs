namespace Interview.Simulation.Formulas.Quorums;

/// <summary>The binomial distribution.</summary>
internal static class Binomial
{
    /// <summary>Returns the probability of exactly k successes in n trials with probability p.</summary>
    public static double Exactly(int n, int k, double p) =>
        Math.Exp(LogCount(n, k) + Log(p, k) + Log(1 - p, n - k));

    /// <summary>Returns ln C(n, k). The coefficient itself overflows a double at about n = 1030.</summary>
    private static double LogCount(int n, int k)
    {
        var sum = 0.0;
        for (var i = 1; i <= Math.Min(k, n - k); i++)
        {
            sum += Math.Log((double)(n - i + 1) / i);
        }

        return sum;
    }

    /// <summary>The logarithm of chance^times, where 0^0 is 1.</summary>
    private static double Log(double chance, int times) => times == 0 ? 0 : times * Math.Log(chance);
}
