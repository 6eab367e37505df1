using System.Globalization;

namespace Interview.Simulation.Formulas;

/// <summary>Culture-invariant number formatting for derivations and trace text.</summary>
internal static class Figure
{
    private const int SignificantDigits = 6;
    private const int MaxDecimals = 10;

    /// <summary>
    /// Formats a number with up to six significant digits, such as <c>0.634</c>, <c>8420</c> or <c>1.01e-6</c>.
    /// </summary>
    public static string Format(double number)
    {
        var size = Math.Abs(number);
        var needsExponent = size is not (0 or (>= 1e-4 and < 1e9));
        if (needsExponent)
        {
            return number.ToString("0.####e0", CultureInfo.InvariantCulture);
        }

        var decimals = Math.Clamp(SignificantDigits - 1 - Exponent(size), 0, MaxDecimals);
        return Format(Math.Round(number, decimals), MaxDecimals);
    }

    /// <summary>Formats a fraction as a decimal with up to six significant digits.</summary>
    public static string Format(Fraction number) => Format(number.ToDouble());

    /// <summary>Formats a number with at most the given decimal places and no trailing zeros.</summary>
    public static string Format(double number, int digits) =>
        number.ToString($"0.{new string('#', digits)}", CultureInfo.InvariantCulture);

    /// <summary>Formats a number with at most the given decimal places and no trailing zeros.</summary>
    public static string Format(decimal number, int digits) =>
        number.ToString($"0.{new string('#', digits)}", CultureInfo.InvariantCulture);

    /// <summary>
    /// Formats a number with thousands separators and at most the given decimal places, such as <c>1,400</c>.
    /// </summary>
    public static string Grouped(double number, int digits) =>
        number.ToString($"#,0.{new string('#', digits)}", CultureInfo.InvariantCulture);

    /// <summary>Formats a fraction such as 0.4176 as <c>41.76%</c>, with at most the given decimal places.</summary>
    public static string Percent(double share, int digits) => $"{Format(100 * share, digits)}%";

    private static int Exponent(double size) => size == 0 ? 0 : (int)Math.Floor(Math.Log10(size));
}
