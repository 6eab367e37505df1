using Interview.Exchange.Unused;

namespace Interview.Exchange.Tables;

/// <summary>A worksheet, a CSV file, or pasted rows.</summary>
/// <param name="Name">The worksheet's name; empty for text.</param>
/// <param name="Rows">The visible rows that aren't empty, including any title and header.</param>
public sealed record Table(string Name, IReadOnlyList<TableRow> Rows)
{
    /// <summary>The text that the worksheet hides or strikes out, by row.</summary>
    public IReadOnlyList<OmittedText> Omitted { get; init; } = [];

    /// <summary>Whether the workbook hides this sheet. If so, none of it was read.</summary>
    public bool IsHidden { get; init; }

    /// <summary>Whether the worksheet has pictures, charts, or text boxes, which aren't read.</summary>
    public bool HasDrawings { get; init; }

    /// <summary>The character between the cells of a text; null for a worksheet.</summary>
    public char? Separator { get; init; }

    /// <summary>The number of cells in the longest row.</summary>
    public int ColumnCount { get; } = Rows.Select(row => row.Cells.Count).DefaultIfEmpty().Max();

    internal SourceText GetRow(TableRow row) =>
        new(row.Number, string.Join('\n', row.Cells.Where(cell => cell.Length > 0)))
        {
            Location = Separator is null ? $"Row {row.Number}" : null,
        };

    internal SourceText GetCell(TableRow row, int column) => new(row.Number, row[column])
    {
        Location = Separator is null
            ? $"Cell {new CellAddress(row.Number, column)}"
            : $"Line {row.Number}, column {column + 1}",
    };
}

/// <summary>Text in a worksheet that isn't among its <see cref="Table.Rows"/>.</summary>
public sealed record OmittedText(SourceText Source, UnusedReason Reason);
