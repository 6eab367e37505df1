using System.Globalization;

namespace Interview.Simulation.Formulas;

/// <summary>Culture-invariant number formatting for prose: <c>300,000</c>, <c>26.4%</c>.</summary>
public static class ProseNumber
{
    private const int MaxDecimals = 10;

    /// <summary>The tolerance for floating-point equality.</summary>
    private const double Tolerance = 1e-10;

    /// <summary>Formats a count with thousands separators.</summary>
    internal static string Of(long count) => count.ToString("#,0", CultureInfo.InvariantCulture);

    /// <summary>Formats a number with thousands separators and at most the given decimal places.</summary>
    internal static string Of(double number, int digits) =>
        number.ToString(Format(digits), CultureInfo.InvariantCulture);

    /// <summary>Formats a number with thousands separators and at most the given decimal places.</summary>
    internal static string Of(decimal number, int digits) =>
        number.ToString(Format(digits), CultureInfo.InvariantCulture);

    /// <summary>Formats a fraction such as 0.264 as <c>26.4%</c>, with at most the given decimal places.</summary>
    internal static string Percent(double share, int digits) => $"{Of(100 * share, digits)}%";

    /// <summary>
    /// Formats a number with one decimal place (<c>18.4</c>), or more if needed to show two significant digits or to
    /// avoid rounding onto a limit.
    /// </summary>
    /// <param name="limits">Thresholds that the result must remain distinguishable from.</param>
    public static string Rounded(double number, params ReadOnlySpan<double> limits)
    {
        var step = Math.Abs(number) / 10;
        foreach (var limit in limits)
        {
            var distance = Math.Abs(number - limit);
            if (distance > Tolerance)
            {
                step = Math.Min(step, distance);
            }
        }

        if (step == 0)
        {
            return Of(number, 1);
        }

        // Rounding to a step moves a number by half of it at most, so never as far as the nearest limit.
        var decimals = (int)Math.Ceiling(-Math.Log10(step));
        return Of(number, Math.Clamp(decimals, 1, MaxDecimals));
    }

    /// <summary>Formats a fraction as a percentage, without rounding it to 100% or onto the limit.</summary>
    /// <param name="share">The share, from 0 to 1.</param>
    /// <param name="limit">The share that it is compared with.</param>
    internal static string RoundedPercent(double share, double limit) => $"{Rounded(100 * share, 100 * limit, 100)}%";

    /// <summary>Formats a count with a singular or plural noun: <c>1 phone</c>, <c>2,500 phones</c>.</summary>
    public static string Count(long count, string singular, string? plural = null) =>
        Count(Of(count), singular, plural);

    /// <summary>Appends a singular or plural noun to a number: <c>1 minute</c>, <c>0.5 minutes</c>.</summary>
    /// <param name="number">The formatted number.</param>
    /// <param name="plural">The plural, unless it's the singular with an s.</param>
    public static string Count(string number, string singular, string? plural = null) =>
        number == "1" ? $"{number} {singular}" : $"{number} {plural ?? $"{singular}s"}";

    private static string Format(int digits) => $"#,0.{new string('#', digits)}";

    /// <summary>Says how often, such as "twice" or "3 times".</summary>
    internal static string Times(long count) => count switch
    {
        1 => "once",
        2 => "twice",
        _ => $"{Of(count)} times",
    };
}
