using System.Globalization;
using System.Numerics;

namespace Interview.Simulation.Programs;

/// <summary>Counts thread interleavings with a closed-form formula.</summary>
internal static class Interleavings
{
    /// <summary>Returns the number of interleavings of n threads with k steps each: (nk)! / (k!)^n.</summary>
    /// <param name="threads">The number of threads (n); from 1 to 100.</param>
    /// <param name="steps">The number of steps per thread (k); from 1 to 100.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<BigInteger> Count(int threads, int steps)
    {
        var totalSteps = Required.Within(threads, 1, 100) * Required.Within(steps, 1, 100);
        var count = Factorial(totalSteps) / BigInteger.Pow(Factorial(steps), threads);
        return new(count,
        [
            new(
                "All interleavings that keep each thread's steps in order.",
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"(n * k)! / (k!)^n = ({threads} * {steps})! / ({steps}!)^{threads} = {count}")),
        ]);
    }

    private static BigInteger Factorial(int number)
    {
        var product = BigInteger.One;
        for (var factor = 2; factor <= number; factor++)
        {
            product *= factor;
        }

        return product;
    }
}
