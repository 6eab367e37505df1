using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Exchange.Csv;

/// <summary>Reads numbers as spreadsheets save them.</summary>
/// <remarks>In decimal-comma locales, spreadsheets separate cells with semicolons or tabs.</remarks>
internal static partial class CsvNumber
{
    /// <summary>The number in a cell.</summary>
    /// <param name="text">The cell.</param>
    /// <param name="hasComma">Whether the decimal separator is a comma.</param>
    /// <param name="line">The line of the cell.</param>
    /// <exception cref="UnreadableException">The text isn't a number, or is ambiguous.</exception>
    public static decimal Read(string text, bool hasComma, int line)
    {
        if (hasComma && AmbiguousRegex().IsMatch(text))
        {
            throw new UnreadableException(
                $"\"{text}\" is ambiguous. Write it without a separator, or add a decimal place.",
                line);
        }

        var written = hasComma && WithCommaRegex().IsMatch(text)
            ? text.Replace(".", "", StringComparison.Ordinal).Replace(',', '.')
            : text;
        if (!decimal.TryParse(written, NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            throw new UnreadableException($"\"{text}\" isn't a number. Write it with a decimal point.", line);
        }

        return number;
    }

    /// <summary>Whether a cell between tabs or bars has a number such as 12,5.</summary>
    public static bool HasComma(string table) => CellWithCommaRegex().IsMatch(table);

    // 1.234 and 1,234 are a thousand in one country and a little more than one in another.
    [GeneratedRegex("^[+-]?[1-9][0-9]{0,2}[.,][0-9]{3}$", RegexOptions.NonBacktracking)]
    private static partial Regex AmbiguousRegex();

    [GeneratedRegex(
        @"^[+-]?([0-9]+|[0-9]{1,3}(\.[0-9]{3})+),[0-9]+$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex WithCommaRegex();

    [GeneratedRegex("[\t|][+-]?[0-9]+,[0-9]+([\t|\n]|$)", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex CellWithCommaRegex();
}
