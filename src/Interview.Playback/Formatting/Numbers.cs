using System.Globalization;
using Interview.Simulation.Formulas;

namespace Interview.Playback.Formatting;

/// <summary>Formats numbers for display in the visitor's culture.</summary>
public static class Numbers
{
    /// <summary>Formats a number with up to two decimals.</summary>
    public static string Format(double number) => Format(number, "0.##;−0.##");

    /// <summary>Formats a number with a custom format.</summary>
    public static string Format(double number, string format) => number.ToString(format, CultureInfo.CurrentUICulture);

    /// <summary>Formats a count with thousands separators.</summary>
    public static string FormatCount(double number) => Format(number, "#,0");

    /// <summary>A count with its noun, such as <c>1 day</c> or <c>3 days</c>.</summary>
    public static string Pluralize(int count, string singular, string? plural = null) =>
        ProseNumber.Count(FormatCount(count), singular, plural);

    /// <summary>Formats a number of points, such as <c>1 point</c> or <c>0.5 points</c>.</summary>
    public static string FormatPoints(double points, string format = "0.#") =>
        ProseNumber.Count(Format(points, format), "point");

    /// <summary>Formats a fraction as a whole percentage.</summary>
    public static string FormatPercent(double share) => Format(share, "0%");
}
