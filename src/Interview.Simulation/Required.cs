using System.Globalization;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace Interview.Simulation;

/// <summary>Range checks for arguments. Exceptions include the name, value, and valid range.</summary>
internal static class Required
{
    /// <summary>Returns the value if it is within the inclusive bounds.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    public static T Within<T>(T value, T min, T max, [CallerArgumentExpression(nameof(value))] string name = "")
        where T : INumber<T>
    {
        if (value >= min && value <= max)
        {
            return value;
        }

        throw new ArgumentOutOfRangeException(
            name, value, string.Create(CultureInfo.InvariantCulture, $"Must be from {min} to {max}."));
    }

    /// <summary>Returns the value if it is positive and finite.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    public static double Positive(double value, [CallerArgumentExpression(nameof(value))] string name = "")
    {
        if (value > 0 && double.IsFinite(value))
        {
            return value;
        }

        throw new ArgumentOutOfRangeException(name, value, "Must be more than 0 and finite.");
    }

    /// <summary>Returns the value if it is non-negative and finite.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    public static double NotNegative(double value, [CallerArgumentExpression(nameof(value))] string name = "")
    {
        if (value >= 0 && double.IsFinite(value))
        {
            return value;
        }

        throw new ArgumentOutOfRangeException(name, value, "Must be at least 0 and finite.");
    }
}
