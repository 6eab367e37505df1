using Interview.Exchange;
using Interview.Exchange.Limits;
using Interview.Exchange.Tables;
using Interview.Exchange.Unused;
using Interview.Playback.Formatting;
using Interview.Web.Library.Questions.Own;

namespace Interview.Web.Hiring.Inviting;

/// <summary>An uploaded file of invitees, converted to the equivalent pasted text.</summary>
/// <param name="Sheets">The sheets that have email addresses; empty if the file can't be read.</param>
/// <param name="Note">The error or warning message. May be empty.</param>
internal sealed record InviteeFile(IReadOnlyList<(string Name, string Text)> Sheets, string Note)
{
    private const int MaxMegabytes = 1;
    private const int MaxBytes = MaxMegabytes * 1024 * 1024;
    private const int MaxSheets = 50;

    /// <summary>Scans and reads an upload.</summary>
    public static async Task<InviteeFile> Read(IFormFile file, VirusScanner scanner, CancellationToken cancel)
    {
        if (file.Length > MaxBytes)
        {
            return new InviteeFile([], $"This file is larger than {MaxMegabytes} MB. Copy its rows and paste them.");
        }

        using var copy = new MemoryStream();
        await file.CopyToAsync(copy, cancel);
        var bytes = copy.ToArray();
        try
        {
            if (await scanner.Scan(bytes, cancel) is { } refusal)
            {
                return new InviteeFile([], refusal);
            }

            return Read(bytes);
        }
        catch (UnreadableException error)
        {
            return new InviteeFile([], Describe(error));
        }
    }

    /// <summary>The error's message, with its line if it has one.</summary>
    public static string Describe(UnreadableException error) =>
        error.Line > 0 ? $"Line {error.Line}: {error.Message}" : error.Message;

    private static InviteeFile Read(byte[] bytes)
    {
        var notes = new List<string>();
        var sheets = WorkbookReader.HasSignature(bytes) ? ReadWorkbook(bytes, notes) : ReadTextFile(bytes);
        sheets.RemoveAll(sheet => !sheet.Text.Contains('@', StringComparison.Ordinal));
        TableLimits.Check(sheets.Count, MaxSheets, "sheets");
        TableLimits.Check(sheets.Sum(sheet => sheet.Text.Length), MaxBytes, "characters");
        if (sheets.Count == 0)
        {
            notes.Insert(0, "This file has no email addresses.");
        }

        return new InviteeFile(sheets, string.Join(' ', notes));
    }

    private static List<(string Name, string Text)> ReadTextFile(byte[] bytes) =>
        [("", TableReader.Normalize(SavedText.Read(bytes)).TrimEnd('\n'))];

    private static List<(string Name, string Text)> ReadWorkbook(byte[] bytes, List<string> notes)
    {
        var tables = WorkbookReader.Read(bytes);
        var omitted = tables.SelectMany(table => table.Omitted).ToLookup(text => text.Reason);
        NoteOmitted(UnusedReason.HiddenRow, "hidden row", "hidden rows");
        NoteOmitted(UnusedReason.HiddenColumn, "cell in a hidden column", "cells in hidden columns");
        NoteOmitted(UnusedReason.Struck, "piece of struck-out text", "pieces of struck-out text");

        TableLimits.Check(tables.Sum(table => (long)table.Rows.Count * table.ColumnCount), MaxBytes, "cells");
        return [.. tables.Select(table => (table.Name, FormatTable(table)))];

        void NoteOmitted(UnusedReason reason, string singular, string plural)
        {
            if (omitted.Contains(reason))
            {
                notes.Add($"We skipped {Numbers.Pluralize(omitted[reason].Count(), singular, plural)}.");
            }
        }
    }

    private static string FormatTable(Table table) =>
        string.Join('\n', table.Rows.Select(row => FormatRow(row, table.ColumnCount)));

    private static string FormatRow(TableRow row, int columnCount) =>
        string.Join('\t', Enumerable.Range(0, columnCount).Select(column => FormatCell(row[column])));

    private static string FormatCell(string cell)
    {
        var text = cell.Replace('\n', ' ').Replace('\t', ' ');
        return text.Contains('"', StringComparison.Ordinal)
            ? $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
            : text;
    }
}
