using System.Globalization;
using Interview.Simulation.Formulas;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Drawing;

/// <summary>Formats the parts of a result's formula.</summary>
internal static class Equation
{
    private const double RelativeTolerance = 1e-9;

    /// <summary>A numeric setting's exact value, in the color of its control.</summary>
    public static string Highlight(this Settings settings, string name, string unit = "") =>
        string.Create(CultureInfo.InvariantCulture, $"[{name}|{Parse(settings.Text(name)):#,0.######}{unit}]");

    /// <summary>Formats a result as "= 60", or "≈ 33.3" if it's rounded.</summary>
    public static string FormatResult(double value) => PrependSign(Prose.FormatNumber(value), value);

    /// <summary>Formats a fraction as "= 25%", or "≈ 33.3%" if it's rounded.</summary>
    public static string FormatPercent(double share) =>
        $"{PrependSign(Prose.FormatPercent(share).TrimEnd('%'), 100 * share)}%";

    /// <summary>
    /// Formats the left side of a comparison, such as "= 160 &gt;", with enough digits to distinguish the value from
    /// the limit.
    /// </summary>
    public static string FormatComparison(double value, double limit) =>
        $"{PrependSign(ProseNumber.Rounded(value, limit), value)} {(value > limit ? '>' : '≤')}";

    private static string PrependSign(string text, double value) =>
        Math.Abs(Parse(text) - value) <= RelativeTolerance * Math.Abs(value) ? $"= {text}" : $"≈ {text}";

    private static double Parse(string number) => double.Parse(number, CultureInfo.InvariantCulture);
}
