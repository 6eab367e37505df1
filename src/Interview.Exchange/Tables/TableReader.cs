using CsvHelper;
using Interview.Exchange.Csv;
using Interview.Exchange.Limits;

namespace Interview.Exchange.Tables;

/// <summary>Reads CSV, TSV, pasted rows, and Excel workbooks, within the <see cref="TableLimits"/>.</summary>
public static class TableReader
{
    private const char ByteOrderMark = '\uFEFF';
    private const char DosEndOfFile = '\u001A';

    /// <summary>Reads a file: one table for text, or one for each worksheet. Omits empty tables.</summary>
    /// <exception cref="UnreadableException">It's not a table, or it's too large.</exception>
    internal static IReadOnlyList<Table> Read(byte[] bytes)
    {
        if (bytes.Length > TableLimits.MaxBytes)
        {
            const int MaxMegabytes = TableLimits.MaxBytes / (1024 * 1024);
            throw new UnreadableException($"This file is larger than {MaxMegabytes} MB. Split it.");
        }

        if (WorkbookReader.HasSignature(bytes))
        {
            return WorkbookReader.Read(bytes);
        }

        var table = Parse(SavedText.Read(bytes));
        return table.Rows.Count == 0 ? [] : [table];
    }

    /// <summary>Parses rows that are separated by tabs, commas, semicolons, or pipes.</summary>
    /// <exception cref="UnreadableException">It's binary or too large, or a quoted cell has no end.</exception>
    public static Table Parse(string text)
    {
        TableLimits.Check(text.Length, TableLimits.MaxBytes, "characters");
        text = Normalize(text);

        // Excel takes a first line such as "sep=;" as the separator.
        if (text is ['s', 'e', 'p', '=', ',' or ';' or '\t' or '|', '\n', ..])
        {
            var separator = text["sep=".Length];
            return Parse(text["sep=;".Length..], separator);
        }

        return Parse(text, SeparatorDetector.Detect(text));
    }

    /// <summary>Normalizes line endings, and removes the markers at the start and end of a file.</summary>
    /// <exception cref="UnreadableException">It's binary.</exception>
    public static string Normalize(string text)
    {
        text = text.TrimStart(ByteOrderMark).TrimEnd(DosEndOfFile, '\0').ReplaceLineEndings("\n");
        if (text.Contains('\0', StringComparison.Ordinal))
        {
            throw new UnreadableException("This file has binary data. Save it as XLSX or CSV.");
        }

        return text;
    }

    private static Table Parse(string text, char separator)
    {
        var limits = new TableLimits();
        var rows = new List<TableRow>();
        using var reader = CsvCells.Open(text, separator);
        try
        {
            while (reader.Read())
            {
                var row = limits.CreateRow((int)reader.LineNumber, reader.FieldCount, reader.GetString);
                if (row is not null && !(separator == '|' && IsMarkdownRule(row)))
                {
                    rows.Add(row);
                }
            }
        }
        catch (CsvFormatException)
        {
            throw new UnreadableException("A quotation mark isn't closed.", (int)reader.LineNumber);
        }

        return new Table("", rows) { Separator = separator };
    }

    private static bool IsMarkdownRule(TableRow row) => row.Cells.All(cell => cell.Trim('-', ':').Length == 0);
}
