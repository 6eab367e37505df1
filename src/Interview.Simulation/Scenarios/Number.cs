using System.Numerics;

namespace Interview.Simulation.Scenarios;

/// <summary>Numeric conversions between settings, fractions, and fact values.</summary>
internal static class Number
{
    /// <summary>Converts a decimal to an exact fraction.</summary>
    public static Fraction ToFraction(decimal number)
    {
        // A decimal is a 96-bit integer, stored low part first, divided by a power of ten.
        Span<int> parts = stackalloc int[4];
        decimal.GetBits(number, parts);
        var digits = (new BigInteger((uint)parts[2]) << 64) | (new BigInteger((uint)parts[1]) << 32) | (uint)parts[0];
        return Fraction.Of(number < 0 ? -digits : digits, BigInteger.Pow(10, number.Scale));
    }

    /// <summary>Converts a percentage to an exact fraction of 1.</summary>
    public static Fraction FromPercent(decimal percent) => ToFraction(percent / 100);

    /// <summary>Converts a fraction to a fact value: an integer if possible, otherwise a decimal.</summary>
    /// <param name="digits">The number of decimals to show for a non-integer.</param>
    public static FactValue ToFactValue(Fraction number, int digits)
    {
        if (!number.IsWhole)
        {
            return new DecimalValue(number.ToDouble(), digits);
        }

        if (BigInteger.Abs(number.Numerator) <= int.MaxValue)
        {
            return new WholeValue((int)number.Numerator);
        }

        return new FractionValue(number);
    }

    /// <summary>Converts a double to a fact value, rounding away floating-point error.</summary>
    /// <param name="digits">The number of decimals to show for a non-integer.</param>
    public static FactValue ToFactValue(double number, int digits) =>
        ToFactValue(Fraction.Near(number, significantDigits: 12), digits);

    /// <summary>Converts a count to a fact value.</summary>
    public static FactValue ToFactValue(long number) => ToFactValue(Fraction.Of(number, 1), digits: 0);
}
