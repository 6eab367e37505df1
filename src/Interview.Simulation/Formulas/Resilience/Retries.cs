using System.Numerics;

namespace Interview.Simulation.Formulas.Resilience;

/// <summary>
/// Formulas for the cost and success rate of retries, when attempts fail independently with equal probability.
/// </summary>
internal static class Retries
{
    /// <summary>The maximum supported number of attempts or layers.</summary>
    public const int Most = 1000;

    /// <summary>Returns the mean number of attempts per request.</summary>
    /// <param name="failure">The chance that an attempt fails; from 0 to 1.</param>
    /// <param name="attempts">The maximum attempts per request, including the first; from 1 to 1000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<double> MeanAttempts(double failure, int attempts)
    {
        Required.Within(failure, 0, 1);
        Required.Within(attempts, 1, Most);
        var mean = 0.0;
        for (var i = attempts - 1; i >= 0; i--)
        {
            // Horner's rule for 1 + f + f^2 + ...: unlike the quotient it has no 0 / 0 at f = 1.
            mean = (mean * failure) + 1;
        }

        var f = Figure.Format(failure);
        var formula = failure < 1
            ? $"(1 - f^n) / (1 - f) = (1 - {f}^{attempts}) / (1 - {f}) = {Figure.Format(mean)}"
            : $"1 x {attempts} = {attempts}";
        return new(mean, [new("Attempt i + 1 is made when the first i failed: 1 + f + f^2 + ...", formula)]);
    }

    /// <summary>
    /// Returns the number of calls that one request causes when every layer retries and every call fails.
    /// </summary>
    /// <param name="attempts">Attempts in each layer; from 1 to 1000.</param>
    /// <param name="layers">How many layers retry; from 0 to 1000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<BigInteger> Amplification(int attempts, int layers)
    {
        Required.Within(attempts, 1, Most);
        Required.Within(layers, 0, Most);
        var calls = BigInteger.Pow(attempts, layers);
        return new(calls,
            [new("Each layer multiplies the calls of the layer above.", $"r^L = {attempts}^{layers} = {calls}")]);
    }
}
