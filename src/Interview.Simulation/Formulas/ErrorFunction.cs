namespace Interview.Simulation.Formulas;

/// <summary>The complementary error function, and its integral.</summary>
/// <remarks>
/// M. Abramowitz, I. Stegun, "Handbook of Mathematical Functions", 1964, 7.1.6 and 7.1.14: a series for small numbers,
/// and a continued fraction for large ones. The relative error is about 10^-13.
/// </remarks>
internal static class ErrorFunction
{
    private const double SeriesUpperBound = 2;
    private const int Terms = 100;

    /// <summary>erfc(x) = 2 / sqrt(pi) times the integral of exp(-t²) from x to infinity.</summary>
    /// <param name="x">At least 0.</param>
    public static double Complement(double x)
    {
        var density = Math.Exp(-x * x) / Math.Sqrt(Math.PI);
        return x < SeriesUpperBound ? 1 - (2 * density * Series(x)) : density / ContinuedFraction(x);
    }

    /// <summary>The integral of erfc(t) from x to infinity.</summary>
    /// <param name="x">At least 0.</param>
    public static double ComplementIntegral(double x) =>
        (Math.Exp(-x * x) / Math.Sqrt(Math.PI)) - (x * Complement(x));

    /// <summary>x + 2 x³ / 3 + 4 x⁵ / 15 + …</summary>
    private static double Series(double x)
    {
        var term = x;
        var sum = x;
        for (var i = 1; i <= Terms; i++)
        {
            term *= 2 * x * x / ((2 * i) + 1);
            sum += term;
        }

        return sum;
    }

    /// <summary>x + (1/2) / (x + (2/2) / (x + (3/2) / (x + …)))</summary>
    private static double ContinuedFraction(double x)
    {
        var fraction = x;
        for (var i = Terms; i > 0; i--)
        {
            fraction = x + (i / 2.0 / fraction);
        }

        return fraction;
    }
}
