using System.IO.Compression;
using System.Xml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;

namespace Interview.Exchange.Tables;

/// <summary>Streams the saved cells of an XLSX workbook. Formulas aren't evaluated.</summary>
public static class WorkbookReader
{
    private const int MaxUnpackedBytes = 64 * 1024 * 1024;

    /// <summary>Whether a file is a zip archive, like XLSX, or a compound file, like XLS.</summary>
    public static bool HasSignature(byte[] bytes) => bytes is [(byte)'P', (byte)'K', 3, 4, ..] || IsCompoundFile(bytes);

    /// <summary>The worksheets that have content. A hidden one has only its name.</summary>
    public static IReadOnlyList<Table> Read(byte[] bytes)
    {
        if (IsCompoundFile(bytes))
        {
            throw new UnreadableException(
                "This file has a password or an old Office format. Save it as XLSX or CSV, without a password.");
        }

        try
        {
            CheckUnpackedSize(bytes);
            using var document = SpreadsheetDocument.Open(new MemoryStream(bytes, writable: false), isEditable: false);
            return ReadSheets(document.WorkbookPart ?? throw new InvalidDataException());
        }
        catch (Exception error) when (error is OpenXmlPackageException or InvalidDataException or IOException
            or XmlException or FormatException or ArgumentException or InvalidOperationException or OverflowException
            or NotSupportedException or InvalidCastException)
        {
            throw new UnreadableException("This file is damaged, or isn't an Excel workbook. Save it as XLSX or CSV.");
        }
    }

    private static bool IsCompoundFile(byte[] bytes) => bytes is [0xD0, 0xCF, 0x11, 0xE0, ..];

    private static void CheckUnpackedSize(byte[] bytes)
    {
        using var zip = new ZipArchive(new MemoryStream(bytes));

        // The shared strings are the one part that isn't streamed.
        var hasTooMuchText = zip.Entries.Any(entry => entry.Length > 2 * TableLimits.MaxBytes
            && entry.Name.StartsWith("sharedStrings", StringComparison.OrdinalIgnoreCase));
        if (hasTooMuchText || zip.Entries.Sum(entry => (double)entry.Length) > MaxUnpackedBytes)
        {
            throw new UnreadableException("This workbook is too large once it's unpacked. Split it into parts.");
        }
    }

    private static List<Table> ReadSheets(WorkbookPart workbook)
    {
        var limits = new TableLimits();
        var formatter = new CellFormatter(workbook);
        var tables = new List<Table>();

        // If several sheets refer to the same part, only the first is read.
        var sheets = workbook.ReadElements<Sheet>(depth: 2)
            .DistinctBy(sheet => sheet.Id?.Value is { Length: > 0 } id ? workbook.GetPartById(id) : null);
        foreach (var sheet in sheets)
        {
            var name = sheet.Name?.Value ?? "";
            if (sheet.State?.InnerText is not (null or "visible"))
            {
                tables.Add(new Table(name, []) { IsHidden = true });
                continue;
            }

            var table = new WorksheetReader(workbook.GetPartById(sheet.Id?.Value ?? ""), formatter, limits).Read(name);
            if (table.Rows.Count > 0 || table.Omitted.Count > 0)
            {
                tables.Add(table);
            }
        }

        return tables;
    }
}
