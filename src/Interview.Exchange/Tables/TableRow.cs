using System.Collections.Immutable;

namespace Interview.Exchange.Tables;

/// <summary>A row of a <see cref="Table"/>.</summary>
/// <param name="Number">Its number in the worksheet, or the line of the text where it starts, from 1.</param>
/// <param name="Cells">Its trimmed cells, up to the last one with content. Line breaks are line feeds.</param>
public sealed record TableRow(int Number, IReadOnlyList<string> Cells)
{
    /// <summary>The numbers behind the formatted cells of a worksheet, by column.</summary>
    public IReadOnlyDictionary<int, StoredNumber> Numbers { get; init; } = ImmutableDictionary<int, StoredNumber>.Empty;

    /// <summary>The cell in a column, from 0; empty if the row has no such column.</summary>
    public string this[int column] => column >= 0 && column < Cells.Count ? Cells[column] : "";
}
