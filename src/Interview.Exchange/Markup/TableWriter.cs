using System.Globalization;
using System.Text;
using AngleSharp.Dom;

namespace Interview.Exchange.Markup;

/// <summary>Writes Markdown tables, padding merged cells with empty ones to keep columns aligned.</summary>
internal static class TableWriter
{
    // A table with more cells is larger than the bank can read as one paragraph.
    private const int MaxCells = 4096;
    private const int MaxSpan = 50;

    /// <summary>A table of HTML; empty if it has no cell.</summary>
    /// <param name="write">Gives the text of a cell.</param>
    public static string Write(IElement table, Func<IElement, string> write)
    {
        var rows = new List<IReadOnlyList<string>>();
        var coveredRowsByColumn = new Dictionary<int, int>();
        foreach (var row in table.QuerySelectorAll("tr").Where(row => row.Closest("table") == table))
        {
            var cells = new List<string>();
            foreach (var cell in row.Children)
            {
                PadCoveredColumns(cells, coveredRowsByColumn);
                var width = Span(cell, "colspan");
                var height = Span(cell, "rowspan");
                for (var column = 0; column < width; column++)
                {
                    coveredRowsByColumn[cells.Count] = height - 1;
                    cells.Add(column == 0 ? write(cell) : "");
                }
            }

            PadCoveredColumns(cells, coveredRowsByColumn);
            if (cells.Count > 0)
            {
                rows.Add(cells);
            }
        }

        return rows.Count == 0 ? "" : Write(rows);
    }

    /// <summary>Rows of cells as a table; the first names the columns.</summary>
    /// <exception cref="UnreadableException">It has more cells than a question can hold.</exception>
    public static string Write(IReadOnlyList<IReadOnlyList<string>> rows)
    {
        var columns = rows.Max(row => row.Count);
        if ((long)columns * rows.Count > MaxCells)
        {
            throw new UnreadableException("A table here has too many cells.");
        }

        var table = new StringBuilder();
        foreach (var (index, row) in rows.Index())
        {
            var cells = row.Concat(Enumerable.Repeat("", columns - row.Count));
            table.Append("| ").AppendJoin(" | ", cells).Append(" |\n");
            if (index == 0)
            {
                table.Append('|').Insert(table.Length, "---|", columns).Append('\n');
            }
        }

        return table.ToString().TrimEnd('\n');
    }

    // Pad the columns covered by a rowspan from above.
    private static void PadCoveredColumns(List<string> cells, Dictionary<int, int> coveredRowsByColumn)
    {
        while (coveredRowsByColumn.GetValueOrDefault(cells.Count) > 0)
        {
            coveredRowsByColumn[cells.Count]--;
            cells.Add("");
        }
    }

    private static int Span(IElement cell, string name) =>
        int.TryParse(cell.GetAttribute(name), NumberStyles.None, CultureInfo.InvariantCulture, out var span)
            ? Math.Clamp(span, 1, MaxSpan)
            : 1;
}
