using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;
using Interview.Exchange.Unused;

namespace Interview.Exchange.Tables;

/// <summary>Reads what a worksheet shows, and lists the text that it hides or strikes out.</summary>
internal sealed class WorksheetReader(OpenXmlPart sheet, CellFormatter formatter, TableLimits limits)
{
    private readonly SheetShape _shape = new(sheet);
    private readonly List<TableRow> _rows = [];
    private readonly List<OmittedText> _omitted = [];

    public Table Read(string name)
    {
        var number = 0;
        foreach (var element in sheet.ReadElements<Row>(depth: 2))
        {
            number = (int?)element.RowIndex?.Value ?? number + 1;
            ReadRow(element, number);
        }

        ReadComments();
        ReadLinks();
        return new Table(name, _rows)
        {
            Omitted = [.. _omitted.OrderBy(text => text.Source.Line)],
            HasDrawings = (sheet as WorksheetPart)?.DrawingsPart is { } drawings && drawings.HasElements(),
        };
    }

    private void ReadRow(Row element, int number)
    {
        var struck = new Dictionary<int, string>();
        var cells = ReadCells(element, number, struck);
        if (cells.Count == 0 && struck.Count > 1)
        {
            OmitRow(number, struck, UnusedReason.Struck);
            return;
        }

        foreach (var (column, text) in struck)
        {
            Omit(new CellAddress(number, column), text, UnusedReason.Struck);
        }

        if (cells.Count == 0)
        {
            return;
        }

        var ranges = _shape.ListRanges(number).ToList();
        RemoveCovered(cells, ranges, number);
        if (cells.Count > 0 && (element.Hidden?.Value == true || element.Height?.Value == 0))
        {
            OmitRow(number, cells.ToDictionary(cell => cell.Key, cell => cell.Value.Text), UnusedReason.HiddenRow);
            return;
        }

        foreach (var column in cells.Keys.Where(_shape.IsHidden).ToList())
        {
            Omit(new CellAddress(number, column), cells[column].Text, UnusedReason.HiddenColumn);
            cells.Remove(column);
        }

        if (cells.Count > 0)
        {
            FillDown(cells, ranges);
            AddRow(cells, number);
        }
    }

    /// <summary>Reads the cells that have content, keyed by their column, and collects the struck-out text.</summary>
    private Dictionary<int, CellContent> ReadCells(Row row, int number, Dictionary<int, string> struck)
    {
        var cells = new Dictionary<int, CellContent>();
        var column = -1;
        foreach (var cell in row.Elements<Cell>())
        {
            column = cell.CellReference?.Value is { } reference ? CellAddress.Parse(reference).Column : column + 1;
            var address = new CellAddress(number, column);
            var content = formatter.Format(cell);
            if (content.Struck.Length > 0)
            {
                struck[column] = content.Struck;
            }

            if (content.Text.Length > 0)
            {
                cells[column] = content;
            }
            else if (cell.CellFormula is { } formula && cell.DataType?.InnerText != "str" && content.Struck.Length == 0)
            {
                // A program that writes formulas doesn't always calculate them. A cell of the type "str" does have a
                // result, which is an empty text.
                Omit(address, $"={formula.Text}", UnusedReason.NoResult);
            }
        }

        return cells;
    }

    // LibreOffice can keep the values of the cells that it merges, without showing them.
    private void RemoveCovered(Dictionary<int, CellContent> cells, List<MergedRange> ranges, int row)
    {
        var column = 0;
        foreach (var range in ranges)
        {
            var last = Math.Min(range.Last.Column, TableLimits.MaxColumns);
            for (column = Math.Max(column, range.First.Column); column <= last; column++)
            {
                var address = new CellAddress(row, column);
                if (address == range.First)
                {
                    range.Content = cells.GetValueOrDefault(column, CellContent.Empty);
                }
                else if (cells.Remove(column, out var covered) && covered.Text != range.Content.Text)
                {
                    Omit(address, covered.Text, UnusedReason.Covered);
                }
            }
        }
    }

    // A topic that's merged over three rows applies to all three.
    private void FillDown(Dictionary<int, CellContent> cells, List<MergedRange> ranges)
    {
        foreach (var range in ranges.Where(range => !_shape.IsHidden(range.First.Column)))
        {
            cells[range.First.Column] = range.Content;
        }
    }

    private void AddRow(Dictionary<int, CellContent> cells, int number)
    {
        var row = limits.CreateRow(number, cells.Keys.Max() + 1, column => cells.GetValueOrDefault(column)?.Text ?? "");
        if (row is null)
        {
            return;
        }

        var numbers = cells.Where(cell => cell.Value.Number is not null)
            .ToDictionary(cell => cell.Key, cell => cell.Value.Number!);
        _rows.Add(numbers.Count == 0 ? row : row with { Numbers = numbers });
    }

    private void ReadComments()
    {
        foreach (var comment in (sheet as WorksheetPart)?.WorksheetCommentsPart?.ReadElements<Comment>(depth: 2) ?? [])
        {
            Omit(CellAddress.Parse(comment.Reference?.Value ?? "A1"), comment.InnerText.Trim(), UnusedReason.Comment);
        }
    }

    private void ReadLinks()
    {
        var targets = sheet.HyperlinkRelationships.ToLookup(link => link.Id, StringComparer.Ordinal);
        if (targets.Count == 0)
        {
            return;
        }

        var rows = _rows.ToLookup(row => row.Number);
        foreach (var link in sheet.ReadElements<Hyperlink>(depth: 2))
        {
            var address = CellAddress.Parse((link.Reference?.Value ?? "A1").Split(':')[0]);
            var target = targets[link.Id?.Value ?? ""].FirstOrDefault()?.Uri.OriginalString ?? "";
            var shown = rows[address.Row].FirstOrDefault()?[address.Column] ?? "";
            var visibleTarget = target.Replace("mailto:", "", StringComparison.Ordinal).TrimEnd('/');
            if (!shown.Contains(visibleTarget, StringComparison.OrdinalIgnoreCase))
            {
                Omit(address, target, UnusedReason.Link);
            }
        }
    }

    private void OmitRow(int number, Dictionary<int, string> cells, UnusedReason reason)
    {
        if (limits.CreateRow(number, cells.Keys.Max() + 1, column => cells.GetValueOrDefault(column, "")) is { } row)
        {
            var source = new SourceText(number, string.Join('\n', row.Cells.Where(cell => cell.Length > 0)));
            _omitted.Add(new OmittedText(source with { Location = $"Row {number}" }, reason));
        }
    }

    private void Omit(CellAddress address, string text, UnusedReason reason)
    {
        if (text.Length > 0)
        {
            limits.CountCell(text);
            _omitted.Add(new OmittedText(new SourceText(address.Row, text) { Location = $"Cell {address}" }, reason));
        }
    }
}
