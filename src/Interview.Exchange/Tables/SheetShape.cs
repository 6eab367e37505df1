using System.Globalization;
using System.Xml;
using DocumentFormat.OpenXml.Packaging;

namespace Interview.Exchange.Tables;

/// <summary>A worksheet's hidden columns and merged cells.</summary>
/// <remarks>They're read first, because a file lists its merged cells after all of its rows.</remarks>
internal sealed class SheetShape
{
    private readonly bool[] _hiddenColumns = new bool[TableLimits.MaxColumns];
    private readonly PriorityQueue<MergedRange, int> _rangesBelow = new();
    private readonly MergedRange?[] _rangesByColumn = new MergedRange?[TableLimits.MaxColumns];

    public SheetShape(OpenXmlPart sheet)
    {
        using var stream = sheet.GetStream(FileMode.Open, FileAccess.Read);
        using var reader = XmlReader.Create(stream);
        while (reader.Read())
        {
            if (reader is { NodeType: XmlNodeType.Element, LocalName: "col" })
            {
                ReadColumns(reader);
            }
            else if (reader is { NodeType: XmlNodeType.Element, LocalName: "mergeCell" })
            {
                ReadRange(reader);
            }
        }
    }

    public bool IsHidden(int column) => _hiddenColumns.ElementAtOrDefault(column);

    /// <summary>Lists the merged ranges that cross a row, from left to right. Ask for the rows in order.</summary>
    public IEnumerable<MergedRange> ListRanges(int row)
    {
        while (_rangesBelow.TryPeek(out var range, out var firstRow) && firstRow <= row)
        {
            _rangesByColumn[range.First.Column] = _rangesBelow.Dequeue();
        }

        return _rangesByColumn.OfType<MergedRange>().Where(range => range.Last.Row >= row);
    }

    private void ReadColumns(XmlReader element)
    {
        var width = double.Parse(element.GetAttribute("width") ?? "1", CultureInfo.InvariantCulture);
        var isVisible = element.GetAttribute("hidden") is not ("1" or "true") && width > 0;
        if (isVisible)
        {
            return;
        }

        var first = int.Parse(element.GetAttribute("min") ?? "1", CultureInfo.InvariantCulture);
        var last = int.Parse(element.GetAttribute("max") ?? "0", CultureInfo.InvariantCulture);
        var count = Math.Min(last, TableLimits.MaxColumns) - first + 1;
        if (count > 0)
        {
            Array.Fill(_hiddenColumns, true, first - 1, count);
        }
    }

    private void ReadRange(XmlReader element)
    {
        if (element.GetAttribute("ref")?.Split(':') is not [var first, var last])
        {
            return;
        }

        var range = new MergedRange(CellAddress.Parse(first), CellAddress.Parse(last));
        if (range.First.Column is >= 0 and < TableLimits.MaxColumns)
        {
            _rangesBelow.Enqueue(range, range.First.Row);
            TableLimits.Check(_rangesBelow.Count, TableLimits.MaxCells, "merged cells");
        }
    }
}

/// <summary>Cells that are shown as one, with the content of the first.</summary>
internal sealed record MergedRange(CellAddress First, CellAddress Last)
{
    /// <summary>The first cell's content, once its row has been read.</summary>
    public CellContent Content { get; set; } = CellContent.Empty;
}
