using System.Numerics;

namespace Interview.Simulation;

/// <summary>Computes binomial coefficients.</summary>
internal static class Combinations
{
    /// <summary>
    /// Returns the exact number of ways to choose <paramref name="chosen"/> of <paramref name="items"/>.
    /// </summary>
    /// <param name="items">The number of items; at least 0.</param>
    /// <param name="chosen">
    /// The number to choose; at least 0. The result is 0 if it exceeds the number of items.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is negative.</exception>
    public static BigInteger Count(int items, int chosen)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(items);
        ArgumentOutOfRangeException.ThrowIfNegative(chosen);
        if (chosen > items)
        {
            return BigInteger.Zero;
        }

        var count = BigInteger.One;
        for (var i = 1; i <= chosen; i++)
        {
            count = count * (items - chosen + i) / i;
        }

        return count;
    }
}
