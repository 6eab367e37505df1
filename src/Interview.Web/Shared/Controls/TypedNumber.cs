using System.Text.RegularExpressions;

namespace Interview.Web.Shared.Controls;

/// <summary>Normalizes numbers typed in the visitor's locale for culture-neutral parsing.</summary>
internal static partial class TypedNumber
{
    /// <summary>
    /// Users who write a decimal comma may group thousands with a period. That period becomes a comma, which can mean
    /// either; the question decides.
    /// </summary>
    public static string Normalize(string typed)
    {
        var usesDecimalComma = VisitorLocale.Culture.NumberFormat.NumberDecimalSeparator == ",";
        return usesDecimalComma ? ThousandsRegex().Replace(typed, ",") : typed;
    }

    /// <summary>Matches a lone thousands period in a number at the start of the text or of a cloze gap.</summary>
    [GeneratedRegex(
        @"(?<=(^|\|)\s*[-+−~]?[1-9][0-9]{0,2})\.(?=[0-9]{3}([^0-9.,]|$))",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex ThousandsRegex();
}
