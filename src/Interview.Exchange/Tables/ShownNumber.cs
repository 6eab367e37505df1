using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Exchange.Tables;

/// <summary>Reads the number that a cell shows, such as "86,400", "99.9%", or "1 5/8".</summary>
internal static partial class ShownNumber
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    /// <summary>Returns null unless the whole text is a number that can be read in only one way.</summary>
    public static double? Parse(string text)
    {
        var isOnlyNumber = NumberRegex().Match(text).Length == text.Length;
        return isOnlyNumber && !DottedThousandsRegex().IsMatch(text) ? Find(text) : null;
    }

    /// <summary>Returns the first number in a text that may also have a currency or a unit, or null.</summary>
    public static double? Find(string text)
    {
        var match = NumberRegex().Match(text);
        if (!match.Success)
        {
            return null;
        }

        var value = Read("number");
        if (match.Groups["denominator"].Success)
        {
            value = Read("whole") + (Read("numerator") / Read("denominator"));
        }

        if (match.Groups["percent"].Success)
        {
            value /= 100;
        }

        return match.Groups["minus"].Success ? -value : value;

        double Read(string group) =>
            match.Groups[group].Success ? double.Parse(match.Groups[group].Value, CultureInfo.InvariantCulture) : 0;
    }

    /// <summary>Compares the 15 digits that a spreadsheet keeps.</summary>
    public static bool AreEqual(double first, double second) => Format(first) == Format(second);

    // Excel shows 15 digits, which hides the rounding errors of its formulas.
    public static string Format(double value) => value.ToString("G15", CultureInfo.InvariantCulture);

    [GeneratedRegex(
        "(?<minus>-)?(((?<whole>[0-9]+) )?(?<numerator>[0-9]+)/(?<denominator>[0-9]+)"
            + @"|(?<number>(([0-9]{1,3}(,[0-9]{3})+|[0-9]+)(\.[0-9]+)?|\.[0-9]+)([eE][+-]?[0-9]+)?))( ?(?<percent>%))?",
        Options)]
    private static partial Regex NumberRegex();

    // In much of Europe, "1.000" is a thousand.
    [GeneratedRegex(@"^-?[1-9][0-9]{0,2}\.[0-9]{3}$", Options)]
    private static partial Regex DottedThousandsRegex();
}
