using System.Collections.Immutable;
using Interview.Exchange.Tables;

namespace Interview.Exchange.Spreadsheets;

/// <summary>How a table was read.</summary>
/// <param name="FirstRows">The top of the table, as a sample.</param>
/// <param name="HeaderIndex">The header's index among the rows, or -1.</param>
/// <param name="Roles">The role of each column.</param>
public sealed record SheetLayout(
    ImmutableArray<TableRow> FirstRows, int HeaderIndex, ImmutableArray<ColumnRole> Roles)
{
    private const char NoLabel = ' ';

    public ImmutableArray<string> Sheets { get; init; } = [];

    public int Sheet { get; init; }

    /// <summary>Null if no row has options.</summary>
    public KeyStyle? KeyStyle { get; init; }

    /// <summary>Guesses that the user should check.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>Whether the table is a worksheet, which has rows and cells instead of lines.</summary>
    public bool IsWorksheet => Sheets.Any(name => name.Length > 0);

    public TableRow? Header => FirstRows.ElementAtOrDefault(HeaderIndex);

    /// <summary>Groups the columns by role. Options are in the order of their labels, which keys refer to.</summary>
    internal ILookup<ColumnRole, int> GetColumns() => Roles.Index()
        .Where(column => column.Item != ColumnRole.Option)
        .Concat(ListOptionColumns().Select(column => (Index: column, Item: ColumnRole.Option)))
        .ToLookup(column => column.Item, column => column.Index);

    /// <summary>Lists the roles in use, with the names of their columns. Ignored columns come last.</summary>
    public IEnumerable<(ColumnRole Role, string Columns)> Summarize() => Roles.Index()
        .Where(column => FirstRows.Any(row => row[column.Index].Length > 0))
        .GroupBy(column => column.Item, column => GetName(column.Index))
        .OrderBy(group => group.Key == ColumnRole.Ignore)
        .Select(group => (group.Key, string.Join(", ", group)));

    internal string GetName(int column) =>
        Header?[column] is { Length: > 0 } name ? ImportCollector.QuoteName(name) : $"column {column + 1}";

    /// <summary>Lists the options' columns by label. A missing label gets column -1, which reads as empty.</summary>
    private List<int> ListOptionColumns()
    {
        var options = Roles.Index()
            .Where(column => column.Item == ColumnRole.Option)
            .Select(column => (column.Index, Label: ColumnNames.GetOptionLabel(Header?[column.Index] ?? "") ?? NoLabel))
            .ToList();
        if (options.Count == 0 || options.Exists(option => option.Label == NoLabel))
        {
            return options.ConvertAll(option => option.Index);
        }

        options = [.. options.OrderBy(option => option.Label)];
        var usesLetters = options.TrueForAll(option => char.IsLetter(option.Label));
        var usesDigits = options.TrueForAll(option => char.IsDigit(option.Label));
        var next = usesLetters ? 'a' : '1';
        var columns = new List<int>();
        foreach (var (index, label) in options)
        {
            // The key "C" still means "Option C" when "Option B" is hidden or isn't imported.
            if ((usesLetters || usesDigits) && label > next)
            {
                columns.AddRange(Enumerable.Repeat(-1, label - next));
            }

            columns.Add(index);
            next = (char)(label + 1);
        }

        return columns;
    }
}
