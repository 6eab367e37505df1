using System.Text;
using CsvHelper;

namespace Interview.Exchange.Csv;

/// <summary>
/// Opens CSV text with unescaped quotes in cells, as Quizlet and Google Sheets write it. The reader's own recovery
/// would drop quotes and silently treat the rest of the file as one cell.
/// </summary>
public static class CsvCells
{
    private const char Quote = '"';

    /// <summary>A reader that throws only where a quoted cell has no clear end.</summary>
    /// <param name="text">The table.</param>
    /// <param name="separator">The cell separator.</param>
    /// <param name="comment">Begins the lines to skip, or null.</param>
    public static CsvReader Open(string text, char separator, char? comment = null) => CsvReader.FromText(
        text.Contains(Quote, StringComparison.Ordinal) ? EscapeQuotes(text, separator, comment) : text,
        new CsvReaderOptions
        {
            Separator = separator,
            HasHeader = false,
            CommentPrefix = comment,
            MalformedData = CsvMalformedDataHandling.Throw,
            TrackLineNumbers = true,
        });

    private static string EscapeQuotes(ReadOnlySpan<char> rest, char separator, char? comment)
    {
        var table = new StringBuilder();
        while (!rest.IsEmpty)
        {
            var isComment = rest[0] == comment && (table.Length == 0 || table[^1] == '\n');
            if (isComment)
            {
                rest = Copy(rest, FindCellEnd(rest, '\n'), table);
            }
            else
            {
                rest = WriteCell(rest, separator, table);
            }

            // Copy the separator or line break, unless the text ends here.
            rest = Copy(rest, Math.Min(1, rest.Length), table);
        }

        return table.ToString();
    }

    // Writes the first cell and returns the remaining text. If a quoted cell has no clear end, all of the text is
    // copied unchanged, for the reader to reject.
    private static ReadOnlySpan<char> WriteCell(ReadOnlySpan<char> text, char separator, StringBuilder table)
    {
        var end = FindCellEnd(text, separator);
        var start = SkipPadding(text, separator);
        if (!text[..end].Contains(Quote))
        {
            return Copy(text, end, table);
        }

        if (start[0] == Quote)
        {
            var length = QuotedLength(start);
            if (length < 0)
            {
                return Copy(start, start.Length, table);
            }

            var after = SkipPadding(start[length..], separator);
            if (FindCellEnd(after, separator) == 0)
            {
                table.Append(start[..length]);
                return after;
            }

            // A tab is never part of a cell, but a comma after the opening quote may be.
            if (separator != '\t' && FindCellEnd(start, separator) < length)
            {
                return Copy(start, start.Length, table);
            }
        }

        table.Append(Quote).Append(text[..end].ToString().Replace("\"", "\"\"", StringComparison.Ordinal));
        table.Append(Quote);
        return text[end..];
    }

    private static ReadOnlySpan<char> SkipPadding(ReadOnlySpan<char> text, char separator) =>
        separator == ' ' ? text : text.TrimStart(' ');

    // Returns the length through the closing quote, or -1 if there is none.
    private static int QuotedLength(ReadOnlySpan<char> text)
    {
        var index = 1;
        for (var next = text[index..].IndexOf(Quote); next >= 0; next = text[index..].IndexOf(Quote))
        {
            index += next + 1;
            if (text[index..] is not [Quote, ..])
            {
                return index;
            }

            index++;
        }

        return -1;
    }

    private static int FindCellEnd(ReadOnlySpan<char> text, char separator)
    {
        var end = text.IndexOfAny(separator, '\n');
        return end < 0 ? text.Length : end;
    }

    private static ReadOnlySpan<char> Copy(ReadOnlySpan<char> text, int length, StringBuilder table)
    {
        table.Append(text[..length]);
        return text[length..];
    }
}
