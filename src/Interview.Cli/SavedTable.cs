using CsvHelper;
using Interview.Exchange.Csv;

namespace Interview.Cli;

/// <summary>Reads the required columns of a table, as an editor or a spreadsheet has saved it.</summary>
internal static class SavedTable
{
    private static readonly char[] Separators = ['\t', ',', ';', '|'];

    /// <summary>Reads the rows below the header. Skips empty rows, comments, and a closing code fence.</summary>
    /// <exception cref="FormatException">It can't be read; the message names the line and the cause.</exception>
    public static List<TableRow> Read(string path, params string[] columns) => Read(path, columns, optional: []);

    /// <inheritdoc cref="Read(string, string[])"/>
    /// <param name="optional">More columns, which are read if the header names them.</param>
    public static List<TableRow> Read(string path, string[] columns, string[] optional)
    {
        var lines = SavedFile.Read(path, limit: "Split it.").Split('\n');
        var (headerLine, separator, names) = FindHeader(path, lines, columns);
        columns = [.. columns, .. optional.Where(names.Contains)];
        var rows = new List<TableRow>();
        using var table = CsvCells.Open(string.Join('\n', lines[headerLine..]), separator, comment: '#');
        try
        {
            while (table.Read())
            {
                var cells = Enumerable.Range(0, table.FieldCount).Select(cell => table.GetString(cell).Trim()).ToList();
                var isEmptyOrCodeFence = cells.TrueForAll(cell => cell.Trim('`').Length == 0);
                if (!isEmptyOrCodeFence)
                {
                    var line = headerLine + (int)table.LineNumber;
                    rows.Add(new TableRow(line, SelectCells($"{path}:{line}", cells, names, columns)));
                }
            }
        }
        catch (CsvFormatException e)
        {
            throw new FormatException($"{path}:{headerLine + table.LineNumber}: A quotation mark isn't closed.", e);
        }

        return rows;
    }

    /// <summary>Finds the first line that names all columns, and the separator with which it does.</summary>
    private static (int Line, char Separator, List<string> Names) FindHeader(
        string path, string[] lines, string[] columns)
    {
        foreach (var (index, line) in lines.Index())
        {
            foreach (var separator in Separators)
            {
                var names = line.Split(separator).Select(CsvDialect.GetName).ToList();
                if (columns.All(names.Contains))
                {
                    return (index + 1, separator, names);
                }
            }
        }

        throw new FormatException(
            $"{path}: No row names the columns {string.Join(", ", columns[..^1])}, and {columns[^1]}.");
    }

    private static Dictionary<string, string> SelectCells(
        string location, List<string> cells, List<string> names, string[] columns)
    {
        var headerWidth = names.FindLastIndex(name => name.Length > 0) + 1;
        if (cells.Skip(headerWidth).Any(cell => cell.Length > 0))
        {
            throw new FormatException(
                $"{location}: This row has more cells than the header. Put its text in quotation marks.");
        }

        return columns.ToDictionary(column => column, GetCell, StringComparer.Ordinal);

        string GetCell(string column)
        {
            var cell = cells.ElementAtOrDefault(names.IndexOf(column));
            if (string.IsNullOrEmpty(cell))
            {
                throw new FormatException($"{location}: The column \"{column}\" is empty.");
            }

            return CellEscaper.Unguard(cell);
        }
    }
}

/// <summary>A row's line in the file, and its cells by column name.</summary>
internal sealed record TableRow(int Line, IReadOnlyDictionary<string, string> Cells);
