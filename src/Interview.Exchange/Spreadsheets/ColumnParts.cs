using Interview.Exchange.Csv;
using Interview.Exchange.Items;

namespace Interview.Exchange.Spreadsheets;

/// <summary>Names the keys and sections of a question file that a table's column fills.</summary>
/// <remarks>When a table is imported again, its columns decide these parts, even where a cell is empty.</remarks>
public static class ColumnParts
{
    public const string Title = "title:";
    public const string Kind = "kind:";

    private const string Tags = "tags:";

    internal static string[] ForRole(ColumnRole role) => role switch
    {
        ColumnRole.Title => [Title],
        ColumnRole.Type => [Kind],
        ColumnRole.Answer => [Heading(Sections.ModelAnswer)],
        ColumnRole.Explanation => [Heading(Sections.Why)],
        ColumnRole.Rubric => [Heading(Sections.Rubric)],
        ColumnRole.FollowUps => [Heading(Sections.FollowUps)],
        ColumnRole.RedFlags => [Heading(Sections.RedFlags)],
        ColumnRole.Tags => [Tags],
        ColumnRole.Topic => [Label.TeamTopic, Tags],
        ColumnRole.Level => [Label.Level],
        ColumnRole.Points => [Label.Points],
        ColumnRole.Minutes => [Label.Minutes],
        _ => [],
    };

    /// <summary>Lists the parts for a column of an exported table, where one column can hold several.</summary>
    internal static string[] ForExportedColumn(string name) => name switch
    {
        CsvRow.Title => [Title],
        CsvRow.Kind => [Kind],
        CsvRow.Explanation => [.. Sections.Names.Select(Heading), "sources:"],
        CsvRow.Tags => [Tags, Label.TeamTopic, Label.Level, Label.Points, Label.Minutes, $"{Label.KeepOrder}:"],
        CsvRow.Tolerance or CsvRow.Words or CsvRow.Before => [$"{name}:"],
        _ => [],
    };

    public static string Heading(string section) => $"## {section}";
}
