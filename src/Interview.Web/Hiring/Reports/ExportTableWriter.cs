using System.Collections.Immutable;
using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using ClosedXML.Excel;
using CsvHelper;

namespace Interview.Web.Hiring.Reports;

/// <summary>Writes tables with no formula cells, so a spreadsheet can't execute a candidate's input.</summary>
internal static class ExportTableWriter
{
    private static readonly CsvWriterOptions Csv = new()
    {
        // Spreadsheets detect UTF-8 by its byte order mark.
        WriteByteOrderMark = true,
        Injection = CsvInjection.Escape,
    };

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, // for a file, not for a page
    };

    /// <summary>Serializes a table as CSV.</summary>
    public static byte[] ToCsv(ExportTable table)
    {
        using var stream = new MemoryStream();
        using (var csv = CsvWriter.Create(stream, Csv, leaveOpen: true))
        {
            foreach (var row in table.Rows.Prepend([.. table.Columns.Select(column => column.Title)]))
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
            foreach (var (column, named) in table.Columns.Index())
            {
                sheet.Cell(1, column + 1).Value = named.Title;
                foreach (var (row, cells) in table.Rows.Index())
                {
                    sheet.Cell(row + 2, column + 1).Value = ToCellValue(cells[column]);
                }
            }
        }

        using var stream = new MemoryStream();
        book.SaveAs(stream);
        return stream.ToArray();
    }

    /// <summary>Serializes the tables as a JSON object with one array per table.</summary>
    public static byte[] ToJson(ImmutableArray<ExportTable> tables) => JsonSerializer.SerializeToUtf8Bytes(
        tables.ToDictionary(
            table => table.Name,
            table => table.Rows.Select(row => table.Columns
                .Zip(row, (column, cell) => KeyValuePair.Create(column.Name, cell))
                .ToDictionary(StringComparer.Ordinal)),
            StringComparer.Ordinal),
        Json);

    /// <summary>A leading quote keeps a cell as text even after editing. It isn't part of the value.</summary>
    private static XLCellValue ToCellValue(object? cell) =>
        cell is string text ? $"'{text}" : XLCellValue.FromObject(cell, CultureInfo.InvariantCulture);
}
