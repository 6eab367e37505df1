using System.Globalization;

namespace Interview.Exchange.Tables;

/// <summary>Counts the rows of one file, and refuses it before it can fill the memory.</summary>
public sealed class TableLimits
{
    internal const int MaxBytes = 16 * 1024 * 1024;
    internal const int MaxRows = 100_000;
    internal const int MaxColumns = 500;
    internal const int MaxCells = 1_000_000;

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
    internal void CountCell(string text)
    {
        _cells++;
        _characters += text.Length;
        Check(_cells, MaxCells, "cells");
        Check(_characters, MaxBytes, "characters");
    }

    /// <summary>Trims and counts a row. Returns null if it's empty.</summary>
    internal TableRow? CreateRow(int number, int cellCount, Func<int, string> getCell)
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
