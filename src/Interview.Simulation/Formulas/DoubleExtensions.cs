using System.Globalization;

namespace Interview.Simulation.Formulas;

public static class DoubleExtensions
{
    /// <summary>
    /// Converts to a decimal with the 15 digits that a double is sure of. A cast would keep its binary error, and turn
    /// 0.1 into 0.1000000000000000055511151231.
    /// </summary>
    /// <exception cref="OverflowException">It isn't finite, or it's too large.</exception>
    public static decimal ToRoundedDecimal(this double number)
    {
        if (!double.IsFinite(number))
        {
            throw new OverflowException($"{number} isn't a finite number.");
        }

        var digits = number.ToString("G15", CultureInfo.InvariantCulture);
        return decimal.Parse(digits, NumberStyles.Float, CultureInfo.InvariantCulture);
    }
}
