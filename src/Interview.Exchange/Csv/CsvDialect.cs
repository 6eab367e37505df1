using System.Collections.Immutable;
using Interview.Exchange.Tables;

namespace Interview.Exchange.Csv;

/// <summary>How a table was saved: which row names its columns, and what separates its cells.</summary>
/// <param name="Separator">The cell separator.</param>
/// <param name="Start">Where the row with the names begins in the text.</param>
/// <param name="LinesBefore">The number of lines before the header row.</param>
/// <param name="HasTitle">Whether there is text above the header row.</param>
/// <param name="HasDecimalComma">Whether the decimal separator is a comma.</param>
public sealed record CsvDialect(char Separator, int Start, int LinesBefore, bool HasTitle, bool HasDecimalComma)
{
    // Enough for a title and a date above the table.
    private const int MaxLines = 30;

    // Excel declares its separator with this prefix.
    private const string SeparatorPrefix = "sep=";

    private static readonly ImmutableArray<char> Separators = [',', ';', '\t', '|'];

    /// <summary>The dialect of a text, or null if no row names the columns.</summary>
    internal static CsvDialect? Detect(string text)
    {
        var start = 0;
        var hasTitle = false;
        foreach (var (number, line) in Beginning(text).Index())
        {
            var found = Separators.FirstOrDefault(separator => IsHeader(line.Split(separator, TableLimits.MaxColumns)));
            if (found != '\0')
            {
                var hasDecimalComma = found == ';' || (found != ',' && CsvNumber.HasComma(text));
                return new CsvDialect(found, start, number, hasTitle, hasDecimalComma);
            }

            start += line.Length + 1;
            var declaresSeparator = line.StartsWith(SeparatorPrefix, StringComparison.OrdinalIgnoreCase);
            hasTitle |= !string.IsNullOrWhiteSpace(line) && !declaresSeparator;
        }

        return null;
    }

    /// <summary>Normalizes a header cell to a lowercase column name.</summary>
    public static string GetName(string cell) => cell.Trim().Trim('"').Trim().ToLowerInvariant();

    /// <summary>The lines in which a header can be.</summary>
    internal static IEnumerable<string> Beginning(string text)
    {
        var start = 0;
        for (var line = 0; line < MaxLines && start < text.Length; line++)
        {
            var lineBreak = text.IndexOf('\n', start);
            var end = lineBreak < 0 ? text.Length : lineBreak;
            yield return text[start..end];
            start = end + 1;
        }
    }

    /// <summary>Whether a row names the columns of our own layout.</summary>
    internal static bool IsHeader(IEnumerable<string> cells)
    {
        var names = cells.Select(GetName).ToHashSet(StringComparer.Ordinal);
        return names.Contains(CsvRow.Kind) && names.Contains(CsvRow.Text);
    }
}
