using System.Text.RegularExpressions;
using Interview.Exchange.Csv;
using Interview.Exchange.Items;
using Interview.Exchange.Tables;
using Interview.Exchange.Unused;

namespace Interview.Exchange.Spreadsheets;

/// <summary>Reads the questions in one sheet of a workbook, or in a text table.</summary>
internal sealed partial class QuestionSheet(Table table, SheetLayout layout, ImportCollector collector)
{
    private readonly RowSource _source = new(table, layout, collector);
    private readonly Queue<OmittedText> _omitted = new(table.Omitted);
    private string? _previousPrompt;

    public static void Read(IReadOnlyList<Table> allSheets, ImportCollector collector)
    {
        var sheets = allSheets.Where(sheet => sheet.Rows.Count > 0).ToList();
        var index = collector.SheetOptions.Sheet ?? GuessSheet(sheets);
        var table = sheets.ElementAtOrDefault(index)
            ?? throw new UnreadableException(sheets.Count == 0 ? "The file is empty." : "There is no such sheet.");
        var otherSheets = allSheets.Where(sheet => !ReferenceEquals(sheet, table)).ToList();
        NoteSkippedParts(table, otherSheets, collector);

        var layout = LayoutDetector.Detect(table, collector.SheetOptions) with
        {
            Sheets = [.. sheets.Select(sheet => sheet.Name)],
            Sheet = index,
        };
        new QuestionSheet(table, layout, collector).Read();

        foreach (var sheet in otherSheets)
        {
            ReportOtherSheet(sheet, collector);
        }
    }

    private static int GuessSheet(List<Table> sheets)
    {
        var firstWithHeader = sheets.FindIndex(sheet => LayoutDetector.FindHeader(sheet) >= 0);
        return firstWithHeader < 0 ? 0 : firstWithHeader;
    }

    private static void ReportOtherSheet(Table sheet, ImportCollector collector)
    {
        var rows = sheet.Rows.Select(row => sheet.GetRow(row));
        foreach (var row in rows.Concat(sheet.Omitted.Select(omitted => omitted.Source)))
        {
            var source = row with { Location = $"{row.Location} of \"{sheet.Name}\"" };
            collector.AddUnused(source, UnusedReason.OtherSheet);
        }
    }

    private static void NoteSkippedParts(Table table, List<Table> otherSheets, ImportCollector collector)
    {
        foreach (var other in otherSheets)
        {
            var advice = other.IsHidden ? "It's hidden." : "Import one sheet at a time.";
            collector.Note(1, $"The sheet \"{other.Name}\" was skipped. {advice}");
        }

        if (table.HasDrawings)
        {
            collector.Note(1, "The sheet's pictures, charts, and text boxes were skipped.");
        }
    }

    private void Read()
    {
        if (layout.FirstRows.FirstOrDefault(row => CsvDialect.IsHeader(row.Cells)) is { } header)
        {
            ReportTitle(table.Rows.TakeWhile(row => row != header));
            CsvItems.Read(table.Rows.SkipWhile(row => row != header), hasDecimalComma: false, collector);
        }
        else
        {
            ReadQuestionRows();
        }

        ReportOmitted(int.MaxValue);
    }

    private void ReadQuestionRows()
    {
        collector.Layout = layout with { Warnings = layout.Warnings.AddRange(WarnAboutHiddenColumns()) };
        var lacksKey = !layout.Roles.Contains(ColumnRole.Answer)
            && layout.Roles.Any(role => role is ColumnRole.Option or ColumnRole.Options);
        if (!layout.Roles.Contains(ColumnRole.Question) || lacksKey)
        {
            throw new UnreadableException(
                "Choose a column for the question and, if it has options, for the answer. "
                + "If this isn't a table, start each question with \"1.\" or \"-\".");
        }

        collector.ColumnParts.UnionWith(layout.Roles.SelectMany(ColumnParts.ForRole));
        ReportTitle(table.Rows.Take(layout.HeaderIndex));
        var columns = layout.GetColumns();
        foreach (var row in table.Rows.Skip(layout.HeaderIndex + 1))
        {
            ReportOmitted(row.Number - 1);
            ReadRow(row, new SheetQuestion(row, columns));
        }
    }

    // If the answer key is in a hidden column, this warning explains why the questions can't be read.
    private IEnumerable<string> WarnAboutHiddenColumns()
    {
        var hidden = table.Omitted.Where(omitted => omitted.Reason == UnusedReason.HiddenColumn).ToList();
        return hidden.TakeWhile(omitted => omitted.Source.Line == hidden[0].Source.Line).Select(omitted =>
            $"{omitted.Source.Location}, {ImportCollector.QuoteName(omitted.Source.Text)}, is in a hidden column. "
            + "To import that column, unhide it.");
    }

    private void ReportTitle(IEnumerable<TableRow> rows)
    {
        foreach (var row in rows)
        {
            collector.AddUnused(table.GetRow(row), UnusedReason.AboveHeader);
        }
    }

    private void ReportOmitted(int lastRow)
    {
        while (_omitted.TryPeek(out var omitted) && omitted.Source.Line <= lastRow)
        {
            collector.AddUnused(_omitted.Dequeue().Source, omitted.Reason);
        }
    }

    private void ReadRow(TableRow row, SheetQuestion question)
    {
        if (row.Cells.SequenceEqual(layout.Header?.Cells ?? [], StringComparer.Ordinal))
        {
            return;
        }

        // A template has numbered rows to fill in.
        if (question.IsBlank && row.Cells.All(cell => cell.All(char.IsDigit)))
        {
            _source.ReportIgnoredCells(row);
            return;
        }

        if (IsTotal(row))
        {
            collector.AddUnused(table.GetRow(row), UnusedReason.Total);
            return;
        }

        var name = question.Prompt.Length > 0 ? question.Prompt : string.Join(' ', row.Cells);
        var cells = _source.ListCells(row, question);
        var isImported = collector.Take(row.Number, name, () => ReadItem(row, question), cells);
        if (isImported)
        {
            _source.ReportIgnoredCells(row);
            NoteRoundedKeys(row);
            NoteRepeatedPrompt(row, question);
        }
    }

    /// <summary>Whether a row has only numbers, apart from a label such as "Total" or "Total points".</summary>
    private static bool IsTotal(TableRow row) =>
        row.Cells.Where(cell => cell.Any(char.IsLetter)).ToList() is [var label] && TotalRegex().IsMatch(label);

    [GeneratedRegex(
        @"^\W*((grand |sub-?)?totals?( (points|marks|minutes|time|questions))?|sum)\b[\W\d]*$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex TotalRegex();

    // A question's cell may be merged over the rows of its answer.
    private void NoteRepeatedPrompt(TableRow row, SheetQuestion question)
    {
        if (!question.HasOptions && question.Prompt == _previousPrompt)
        {
            collector.Note(
                row.Number,
                $"{ImportCollector.QuoteName(question.Prompt)} is also in the row above, so it became two questions.");
        }

        _previousPrompt = question.Prompt;
    }

    private Item ReadItem(TableRow row, SheetQuestion question)
    {
        var isShifted = table.Separator is not (null or '\t') && row.Cells.Count > layout.Header?.Cells.Count
            && layout.Roles.ElementAtOrDefault(row.Cells.Count - 1) == ColumnRole.Ignore;
        if (isShifted)
        {
            throw new UnreadableException(
                $"It has more cells than the header. Put text that contains \"{table.Separator}\" in quotation marks.");
        }

        return question.ToItem(layout.KeyStyle ?? KeyStyle.Text, what => collector.Note(row.Number, what));
    }

    private void NoteRoundedKeys(TableRow row)
    {
        foreach (var (column, number) in row.Numbers)
        {
            if (layout.Roles.ElementAtOrDefault(column) == ColumnRole.Answer && number.Unrounded is { } stored)
            {
                collector.Note(
                    row.Number,
                    $"The answer in cell {new CellAddress(row.Number, column)} shows {row[column]}, "
                    + $"but holds {stored}. It was read as shown.");
            }
        }
    }
}
