namespace Interview.Practice.Ratings;

/// <summary>Step 5 of Glicko-2: finds the volatility that explains the results best.</summary>
internal static class VolatilityStep
{
    private const double Tolerance = 1e-6;

    /// <summary>The volatility after some games.</summary>
    /// <param name="before">The volatility before them.</param>
    /// <param name="deviation">The player's deviation.</param>
    /// <param name="variance">The estimated variance from the games alone: v in the paper.</param>
    /// <param name="improvement">What the games alone would change the rating by: delta in the paper.</param>
    /// <param name="tau">How fast the volatility changes.</param>
    public static double After(double before, double deviation, double variance, double improvement, double tau)
    {
        var start = Math.Log(before * before);
        var baseVariance = (deviation * deviation) + variance;
        var excess = (improvement * improvement) - baseVariance;

        // This is f in the paper. Its root is the logarithm of the squared volatility.
        double Slope(double x)
        {
            var square = Math.Exp(x);
            var totalVariance = baseVariance + square;
            return (square * (excess - square) / (2 * totalVariance * totalVariance)) - ((x - start) / (tau * tau));
        }

        var otherEndpoint = excess > 0 ? Math.Log(excess) : start - tau;
        while (excess <= 0 && Slope(otherEndpoint) < 0)
        {
            otherEndpoint -= tau;
        }

        return Math.Exp(Root(Slope, start, otherEndpoint) / 2);
    }

    /// <summary>Finds a root by the Illinois algorithm: regula falsi, halving a retained endpoint's weight.</summary>
    private static double Root(Func<double, double> slope, double a, double b)
    {
        var atA = slope(a);
        var atB = slope(b);
        while (Math.Abs(b - a) > Tolerance)
        {
            var c = a + ((a - b) * atA / (atB - atA));
            var atC = slope(c);
            var changesSign = atC * atB <= 0;
            if (changesSign)
            {
                a = b;
                atA = atB;
            }
            else
            {
                atA /= 2;
            }

            b = c;
            atB = atC;
        }

        return a;
    }
}
