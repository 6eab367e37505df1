using System.Collections.Immutable;
using Interview.Exchange.Tables;

namespace Interview.Exchange.Spreadsheets;

/// <summary>How a table was read.</summary>
/// <param name="FirstRows">The top of the table, as a sample.</param>
/// <param name="HeaderIndex">The header's index among the rows, or -1.</param>
/// <param name="Roles">The role of each column.</param>
internal sealed record SheetLayout(
    ImmutableArray<TableRow> FirstRows, int HeaderIndex, ImmutableArray<ColumnRole> Roles)
{
    public ImmutableArray<string> Sheets { get; init; } = [];

    public int Sheet { get; init; }

    /// <summary>Null if no row has options.</summary>
    public KeyStyle? KeyStyle { get; init; }

    /// <summary>Guesses that the user should check.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    public TableRow? Header => FirstRows.ElementAtOrDefault(HeaderIndex);

    /// <summary>Groups the columns by role. Options are sorted by their labels, which keys refer to.</summary>
    public ILookup<ColumnRole, int> GetColumns()
    {
        var hasLabels = Roles.Index().All(column => column.Item != ColumnRole.Option || GetLabel(column) is not null);
        return Roles.Index()
            .OrderBy(column => hasLabels ? GetLabel(column) : null)
            .ToLookup(column => column.Item, column => column.Index);

        char? GetLabel((int Index, ColumnRole Role) column) =>
            column.Role == ColumnRole.Option ? ColumnNames.GetOptionLabel(Header?[column.Index] ?? "") : null;
    }

    /// <summary>Lists the roles in use, with the names of their columns.</summary>
    public IEnumerable<(ColumnRole Role, string Columns)> Summarize() => Roles.Index()
        .Where(column => FirstRows.Any(row => row[column.Index].Length > 0))
        .GroupBy(column => column.Item, column => GetName(column.Index))
        .OrderBy(group => group.Key == ColumnRole.Ignore)
        .Select(group => (group.Key, string.Join(", ", group)));

    private string GetName(int column) =>
        Header?[column] is { Length: > 0 } name ? ImportCollector.QuoteName(name) : $"column {column + 1}";
}
