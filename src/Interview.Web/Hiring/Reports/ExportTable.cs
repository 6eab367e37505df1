using System.Collections.Immutable;

namespace Interview.Web.Hiring.Reports;

/// <summary>A table that can be exported as CSV, Excel, or JSON.</summary>
/// <param name="Name">The name used in URLs and JSON.</param>
/// <param name="Title">The display name.</param>
/// <param name="Rows">A cell for each column: a text, a number, or null.</param>
internal sealed record ExportTable(
    string Name, string Title, ImmutableArray<ExportColumn> Columns, ImmutableArray<ImmutableArray<object?>> Rows)
{
    /// <summary>Creates a table with one row per item.</summary>
    /// <param name="name">The name used in URLs and JSON.</param>
    /// <param name="title">The display name.</param>
    /// <param name="columns">Each column's JSON name, title, and value selector.</param>
    public static ExportTable Of<T>(
        string name,
        string title,
        IEnumerable<T> items,
        params (string Name, string Title, Func<T, object?> Cell)[] columns) =>
        new(
            name,
            title,
            [.. columns.Select(column => new ExportColumn(column.Name, column.Title))],
            [.. items.Select(item => columns.Select(column => column.Cell(item)).ToImmutableArray())]);
}

/// <summary>A column of an exported table.</summary>
/// <param name="Name">Its name in JSON.</param>
/// <param name="Title">The display name.</param>
internal sealed record ExportColumn(string Name, string Title);
