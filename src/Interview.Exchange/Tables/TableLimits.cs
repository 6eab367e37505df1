using System.Globalization;

namespace Interview.Exchange.Tables;

/// <summary>Counts the rows of one file, and refuses it before it can fill the memory.</summary>
internal sealed class TableLimits
{
    public const int MaxBytes = 16 * 1024 * 1024;
    public const int MaxRows = 100_000;
    public const int MaxColumns = 500;
    public const int MaxCells = 1_000_000;

    private int _rows;
    private int _cells;
    private long _characters;

    /// <summary>Throws if a count is above its limit.</summary>
    public static void Check(long count, int limit, string unit)
    {
        if (count > limit)
        {
            throw new UnreadableException(string.Create(
                CultureInfo.InvariantCulture, $"This table has more than {limit:N0} {unit}. Split it into parts."));
        }
    }

    /// <summary>Counts a cell that's kept outside of any row.</summary>
    public void CountCell(string text)
    {
        _cells++;
        _characters += text.Length;
        Check(_cells, MaxCells, "cells");
        Check(_characters, MaxBytes, "characters");
    }

    /// <summary>Trims and counts a row. Returns null if it's empty.</summary>
    public TableRow? CreateRow(int number, int cellCount, Func<int, string> getCell)
    {
        while (cellCount > 0 && string.IsNullOrWhiteSpace(getCell(cellCount - 1)))
        {
            cellCount--;
        }

        if (cellCount == 0)
        {
            return null;
        }

        _rows++;
        _cells += cellCount;
        Check(cellCount, MaxColumns, "columns");
        Check(_rows, MaxRows, "rows");
        Check(_cells, MaxCells, "cells");
        var cells = new string[cellCount];
        for (var column = 0; column < cellCount; column++)
        {
            cells[column] = getCell(column).Trim();
            _characters += cells[column].Length;
            Check(_characters, MaxBytes, "characters");
        }

        return new TableRow(number, cells);
    }
}
