using System.Globalization;

namespace Interview.Playback.Formatting;

/// <summary>Formats numbers for display in the visitor's culture.</summary>
internal static class Numbers
{
    /// <summary>Formats a number with up to two decimals.</summary>
    public static string Format(double number) => Format(number, "0.##;−0.##");

    /// <summary>Formats a number with a custom format.</summary>
    public static string Format(double number, string format) => number.ToString(format, CultureInfo.CurrentUICulture);

    /// <summary>Formats a count with thousands separators.</summary>
    public static string FormatCount(double number) => Format(number, "#,0");

    /// <summary>A count with its noun, such as <c>1 day</c> or <c>3 days</c>.</summary>
    public static string Pluralize(int count, string noun) => count == 1 ? $"1 {noun}" : $"{count} {noun}s";

    /// <summary>Formats a fraction as a whole percentage.</summary>
    public static string FormatPercent(double share) => Format(share, "0%");
}
