using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using ClosedXML.Excel;
using CsvHelper;

namespace Interview.Web.Hiring.Reports;

/// <summary>Writes tables with no formula cells, so a spreadsheet can't execute a candidate's input.</summary>
internal static class ExportTableWriter
{
    /// <summary>An Excel cell holds 32,767 characters.</summary>
    private const int MaxCellLength = 32_000;

    private static readonly CsvWriterOptions Csv = new()
    {
        // Spreadsheets detect UTF-8 by its byte order mark.
        WriteByteOrderMark = true,
        Injection = CsvInjection.Escape,
    };

    private static readonly CsvWriterOptions TabSeparated = new() { Separator = '\t', Injection = CsvInjection.Escape };

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, // for a file, not for a page
    };

    /// <summary>Serializes a table as CSV.</summary>
    public static byte[] ToCsv(ExportTable table)
    {
        ImmutableArray<object?> header = [.. table.Columns.Select(column => column.Title)];
        return Write(table.Rows.Prepend(header), Csv);
    }

    /// <summary>Serializes rows as text to paste into a spreadsheet.</summary>
    public static string ToTabSeparated(IEnumerable<ImmutableArray<object?>> rows) =>
        Encoding.UTF8.GetString(Write(rows, TabSeparated)).ReplaceLineEndings("\n").TrimEnd('\n');

    /// <summary>Creates an Excel workbook with one sheet per table.</summary>
    public static byte[] ToWorkbook(ImmutableArray<ExportTable> tables)
    {
        const int Width = 18;
        using var book = new XLWorkbook();
        foreach (var table in tables)
        {
            var sheet = book.AddWorksheet(table.Title);
            sheet.ColumnWidth = Width;
            sheet.Row(1).Style.Font.Bold = true;
            sheet.SheetView.FreezeRows(1);
            WriteCells(sheet, table);
        }

        using var stream = new MemoryStream();
        book.SaveAs(stream);
        return stream.ToArray();
    }

    /// <summary>Serializes the tables as a JSON object with one array per table.</summary>
    public static byte[] ToJson(ImmutableArray<ExportTable> tables)
    {
        var rowsByTable = tables.ToDictionary(table => table.Name, ListJsonRows, StringComparer.Ordinal);
        return JsonSerializer.SerializeToUtf8Bytes(rowsByTable, Json);
    }

    private static byte[] Write(IEnumerable<ImmutableArray<object?>> rows, CsvWriterOptions options)
    {
        using var stream = new MemoryStream();
        using (var csv = CsvWriter.Create(stream, options, leaveOpen: true))
        {
            foreach (var row in rows)
            {
                foreach (var cell in row)
                {
                    csv.WriteField(cell);
                }

                csv.EndRecord();
            }
        }

        return stream.ToArray();
    }

    private static IEnumerable<Dictionary<string, object?>> ListJsonRows(ExportTable table) =>
        table.Rows.Select(row => table.Columns
            .Zip(row, (column, cell) => KeyValuePair.Create(column.Name, cell))
            .ToDictionary(StringComparer.Ordinal));

    /// <summary>Text that's too long for a cell continues in columns after the table's own.</summary>
    private static void WriteCells(IXLWorksheet sheet, ExportTable table)
    {
        // A sheet numbers its rows and columns from 1.
        const int HeaderRow = 1;
        const int FirstDataRow = 2;
        var lastColumn = table.Columns.Length;
        foreach (var (column, header) in table.Columns.Index())
        {
            sheet.Cell(HeaderRow, column + 1).Value = header.Title;
            var addedColumns = 0;
            foreach (var (row, cells) in table.Rows.Index())
            {
                var parts = SplitCell(cells[column]).ToList();
                sheet.Cell(FirstDataRow + row, column + 1).Value = ToCellValue(parts[0]);
                for (var part = 1; part < parts.Count; part++)
                {
                    sheet.Cell(HeaderRow, lastColumn + part).Value = $"{header.Title} (continued)";
                    sheet.Cell(FirstDataRow + row, lastColumn + part).Value = ToCellValue(parts[part]);
                }

                addedColumns = Math.Max(addedColumns, parts.Count - 1);
            }

            lastColumn += addedColumns;
        }
    }

    private static IEnumerable<object?> SplitCell(object? cell)
    {
        var rest = cell;
        while (rest is string { Length: > MaxCellLength } text)
        {
            // Half of a surrogate pair isn't valid XML.
            var end = char.IsLowSurrogate(text[MaxCellLength]) ? MaxCellLength - 1 : MaxCellLength;
            yield return text[..end];
            rest = text[end..];
        }

        yield return rest;
    }

    /// <summary>A leading quote keeps a cell as text even after editing. It isn't part of the value.</summary>
    private static XLCellValue ToCellValue(object? cell) =>
        cell is string text ? $"'{text}" : XLCellValue.FromObject(cell, CultureInfo.InvariantCulture);
}
