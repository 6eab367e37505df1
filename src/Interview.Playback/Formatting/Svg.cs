using System.Globalization;

namespace Interview.Playback.Formatting;

/// <summary>Formats numbers for SVG attributes.</summary>
public static class Svg
{
    /// <summary>Formats a length in drawing units, to one decimal, in the invariant culture.</summary>
    public static string FormatLength(double length) => length.ToString("0.#", CultureInfo.InvariantCulture);

    /// <summary>Formats a length as a percentage of a drawing's width or height.</summary>
    public static string FormatPercent(double share) => share.ToString("0.##%", CultureInfo.InvariantCulture);
}
