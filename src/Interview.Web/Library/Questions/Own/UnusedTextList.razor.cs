using Interview.Data.Questions;
using Interview.Exchange.Unused;
using Interview.Web.Library.Questions.Grid;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Lists a preview's unused text, and turns it into questions or answers.</summary>
public sealed partial class UnusedTextList(OwnQuestions parser)
{
    private const int FirstCount = 5;
    private const int MoreCount = 50;

    private readonly Dictionary<string, int> _shownCounts = new(StringComparer.Ordinal);
    private ElementReference _heading;

    /// <summary>Returns the grid, which shows each change with its Undo.</summary>
    [Parameter, EditorRequired] public required Func<QuestionGrid> Grid { get; set; }

    [CascadingParameter] private ImportPreview Preview { get; set; } = null!;

    private static string Describe(UnusedText text) =>
        text.Reason.Title == UnusedReason.SkippedTitle ? $"{text.Location}: {text.Reason.Description}" : text.Location;

    /// <summary>Groups the text by its reason. The groups that are expected to be unused come last.</summary>
    private IEnumerable<IGrouping<string, UnusedRow>> ListGroups() => Preview.Unused
        .GroupBy(row => row.Text.Reason.Title, StringComparer.Ordinal)
        .OrderBy(group => group.First().Text.Reason.IsExpected);

    private bool HasRowAbove(UnusedRow row) => UnusedTextEditor.FindRowAbove(Preview, row) is not null;

    private Task MakeQuestions(List<UnusedRow> rows) => Run(editor => editor.MakeQuestions(rows));

    private Task AddToAnswers(List<UnusedRow> rows) => Run(editor => editor.AddToAnswers(rows));

    private async Task Run(Func<UnusedTextEditor, GridResult> command)
    {
        await Grid().Run(() => Task.FromResult(command(new UnusedTextEditor(parser, Preview))));

        // The command removes the button that was clicked, so the focus moves to the heading.
        await _heading.FocusAsync(preventScroll: true);
    }
}
