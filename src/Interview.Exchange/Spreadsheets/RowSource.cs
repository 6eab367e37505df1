using Interview.Exchange.Tables;
using Interview.Exchange.Unused;

namespace Interview.Exchange.Spreadsheets;

/// <summary>Accounts for the cells of a table's rows.</summary>
internal sealed class RowSource(Table table, SheetLayout layout, ImportCollector collector)
{
    private readonly Dictionary<int, UnusedReason> _ignoredColumns = [];

    /// <summary>Lists a row's cells, each with the words that its question must have.</summary>
    public IEnumerable<SourceText> ListCells(TableRow row, SheetQuestion question)
    {
        foreach (var (column, text) in row.Cells.Index().Where(cell => cell.Item.Length > 0))
        {
            var content = layout.Roles.ElementAtOrDefault(column) switch
            {
                // These become values rather than text. RowDetails reports any that it can't read.
                ColumnRole.Level or ColumnRole.Type or ColumnRole.Points or ColumnRole.Minutes => "",
                ColumnRole.Ignore => "",
                ColumnRole.Answer when question.HasOptions => SourceSyntax.RemoveNumbers(text),
                ColumnRole.Answer when text.ToLowerInvariant() is "yes" or "no" => "",
                ColumnRole.Answer when question.GetText(ColumnRole.Type).Length > 0 => SourceSyntax.RemoveNumbers(text),
                ColumnRole.Rubric or ColumnRole.FollowUps or ColumnRole.RedFlags => SourceSyntax.RemoveNumbers(text),
                _ => text,
            };
            yield return table.GetCell(row, column) with { Content = SourceSyntax.RemoveMarkup(content) };
        }
    }

    /// <summary>Reports a row's cells in the columns that aren't imported.</summary>
    public void ReportIgnoredCells(TableRow row)
    {
        foreach (var (column, text) in row.Cells.Index())
        {
            if (text.Length > 0 && layout.Roles.ElementAtOrDefault(column) == ColumnRole.Ignore)
            {
                collector.AddUnused(table.GetCell(row, column), GetReason(column));
            }
        }
    }

    private UnusedReason GetReason(int column)
    {
        if (!_ignoredColumns.TryGetValue(column, out var reason))
        {
            reason = UnusedReason.ForColumn(layout.GetName(column));
            _ignoredColumns[column] = reason;
        }

        return reason;
    }
}
