using Interview.Exchange.Unused;
using Interview.Playback.Formatting;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>Shows where each word of an import lands: in a question, or in the unused text.</summary>
public sealed partial class ImportResults
{
    private const int PageSize = 50;

    private int _page;

    [Parameter, EditorRequired] public required ImportEditor Editor { get; set; }

    /// <inheritdoc/>
    protected override void OnInitialized() => _page = Editor.Page;

    /// <summary>Questions that need a decision come first, and stay there once it's made.</summary>
    private static List<ImportRow> ListRows(ImportPreview preview) => [.. preview.Rows
        .Where(row => !row.Choice.IsAdded)
        .OrderBy(row => row.Root.Doubts.IsEmpty && !(row.Parent is null && (row.IsChanged || row.IsCopy)))];

    private static IEnumerable<string> ListWarnings(ImportPreview preview)
    {
        var warnings = preview.Layout?.Warnings ?? [];
        return preview.Problem is null ? warnings : warnings.Prepend(preview.Problem);
    }

    private static IEnumerable<IGrouping<string, UnusedText>> GroupUnused(ImportPreview preview) => preview.Unused
        .GroupBy(text => text.Reason.Title, StringComparer.Ordinal)
        .OrderBy(group => group.First().Reason.IsExpected);

    private static string? DescribeSkipped(ImportPreview preview)
    {
        var count = preview.Unused.Count(text => text.Note is not null && !text.Reason.IsExpected);
        return count == 0 ? null : $", {Numbers.FormatCount(count)} skipped";
    }

    private static string? DescribeMatches(ImportPreview preview)
    {
        if (preview.Rows.All(row => row.Match is null && !row.Choice.IsAdded))
        {
            return null;
        }

        var counts = preview.Rows
            .CountBy(row => row.Choice.IsAdded ? "Already added" : row.Status, StringComparer.Ordinal)
            .Select(status => $"{status.Value} {status.Key.ToLowerInvariant()}");
        return $"{string.Join(", ", counts)}.";
    }
}
