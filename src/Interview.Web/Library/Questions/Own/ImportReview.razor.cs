using Interview.Data.Teams.Items;
using Interview.Exchange;
using Interview.Exchange.Spreadsheets;
using Interview.Playback.Formatting;
using Interview.Questions.Kinds.Open;
using Interview.Web.Library.Questions.Grid;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Shows a file's columns and questions, and reads it again when the columns change.</summary>
public sealed partial class ImportReview
{
    private const int PageSize = 50;
    private const int MaxOpenNotes = 10;
    private const int NoHeaderRow = 0;
    private const string Add = "Add";
    private const string Replace = "Replace";

    private static readonly SelectOption[] MatchOptions = [new(Add, Add), new(Replace, Replace)];

    private ImportPreview? _preview;
    private QuestionGrid _grid = null!;
    private bool _hadUnusedText;
    private int _readCount;
    private int _pendingReads;

    /// <summary>The visitor who uploaded the file.</summary>
    [Parameter, EditorRequired] public Guid Owner { get; set; }

    /// <summary>The preview's ID.</summary>
    [Parameter, EditorRequired] public Guid PreviewId { get; set; }

    /// <summary>The URL of the import's first step.</summary>
    [Parameter, EditorRequired] public required string Url { get; set; }

    /// <summary>The page of questions to show, from 1.</summary>
    [Parameter] public int Page { get; set; } = 1;

    private static IEnumerable<SelectOption> RoleOptions =>
        Enum.GetValues<ColumnRole>().Select(role => new SelectOption(GetValue(role), GetLabel(role)));

    private static IEnumerable<SelectOption> KeyOptions =>
        Enum.GetValues<KeyStyle>().Select(style => new SelectOption(style.ToString(), AnswerKey.Describe(style)));

    [Inject] private OwnQuestionImporter Imports { get; set; } = null!;

    [Inject] private ISnackbar Snackbar { get; set; } = null!;

    [Inject] private IJSRuntime Js { get; set; } = null!;

    private SheetOptions Options { get; set; } = new();

    private IReadOnlyList<GridRow> Rows => _preview?.Rows ?? [];

    private int Count => Rows.Count;

    private string LineName => _preview?.Layout is { IsWorksheet: true } ? "Row" : "Line";

    private bool HasWrittenAnswers => Rows.Any(row => row.Question is OpenQuestion { HasAnswer: true });

    private int SelectedCount => Rows.Count(row => row.IsSelected);

    private bool CanImport => _pendingReads == 0 && SelectedCount > 0;

    private string FoundText => $"{Numbers.FormatCount(Count)} {(Count == 1 ? "question" : "questions")} found";

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        Show(Imports.FindPreview(Owner, PreviewId));
        if (_preview is not null)
        {
            Options = _preview.File.SheetOptions;
        }
    }

    private static bool NeedsColumnCheck(ImportPreview preview, SheetLayout layout) =>
        preview.Problem is not null || layout.Sheets.Length > 1 || !layout.Warnings.IsEmpty;

    private static bool OffersReplacement(GridRow row) => row.IsChanged || row.IsSuggestion;

    private static IEnumerable<(int Number, IReadOnlyList<string> Cells)> ListFirstRows(SheetLayout layout) =>
        layout.FirstRows.Select(row => (row.Number, row.Cells));

    private static List<string> ListRoleValues(SheetLayout layout) => [.. layout.Roles.Select(GetValue)];

    private static string GetValue(ColumnRole role) => role == ColumnRole.Ignore ? "" : role.ToString();

    private static string GetLabel(ColumnRole role) => role switch
    {
        ColumnRole.Ignore => "Not imported",
        ColumnRole.Answer => "Correct answer",
        ColumnRole.Options => "List of options",
        ColumnRole.Wrong => "Wrong answer",
        ColumnRole.FollowUps => "Follow-ups",
        ColumnRole.RedFlags => "Red flags",
        _ => role.ToString(),
    };

    private static IEnumerable<string> ListFindings(ImportPreview preview)
    {
        var rows = preview.Rows;
        var added = rows.Count(row => row.Existing is null);
        if (added < rows.Length)
        {
            var changed = rows.Count(row => row.IsChanged);
            var retired = rows.Count(row => row.State == ItemState.Retired);
            var unchanged = rows.Length - added - changed - retired;
            var counts = $"{unchanged} unchanged, {changed} changed, {added} new";
            yield return retired == 0 ? $"{counts}." : $"{counts}, {retired} retired.";
        }

        var similar = rows.Count(row => row.IsSuggestion);
        if (similar > 0)
        {
            yield return similar == 1
                ? "1 is similar to a question that you have, and is added unless you choose Replace."
                : $"{similar} are similar to questions that you have, and are added unless you choose Replace.";
        }

        if (preview.Unused.Any(row => !row.Text.Reason.IsExpected))
        {
            yield return "Some of its text is unused.";
        }

        yield return "Nothing is saved yet.";
    }

    // Notes about the whole file have line 1, so that number isn't shown.
    private string Describe(Note note) => note.Line > 1 ? $"{LineName} {note.Line}: {note.What}" : note.What;

    private Task ChooseMatch(GridRow row, ChangeEventArgs change) => _grid.Run(() =>
    {
        if (change.Value is Replace)
        {
            row.AcceptMatch();
        }
        else
        {
            row.Unmatch();
        }

        return Task.FromResult(new GridResult(Message: null));
    });

    private Task MoveAnswers() => _grid.Edit(
        [.. Rows.Where(row => row is { IsSelected: true, Question: OpenQuestion })],
        new RowEdit { MovesAnswer = true });

    private void Show(ImportPreview? preview)
    {
        _preview = preview;
        _hadUnusedText = preview?.Unused.IsEmpty == false;
        _readCount++;
    }

    // The click goes through the circuit, so that the post can't overtake the last edit.
    private async Task Submit() => await Js.InvokeVoidAsync("document.forms.save-import.requestSubmit");

    private Task SetHeader(SheetLayout layout, int index) =>
        Reread(Options with { HeaderRow = layout.FirstRows.ElementAtOrDefault(index)?.Number ?? NoHeaderRow });

    private Task SetRole(SheetLayout layout, int column, string value)
    {
        ColumnRole[] roles = [.. Options.Roles ?? layout.Roles];
        roles[column] = Enum.TryParse<ColumnRole>(value, out var role) ? role : ColumnRole.Ignore;
        return Reread(Options with { Roles = roles });
    }

    private async Task Reread(SheetOptions options)
    {
        Options = options;
        _pendingReads++;
        var file = _preview!.File with { SheetOptions = options };
        var preview = await Imports.QueueRead($"{Owner}", file, CancellationToken.None);
        _pendingReads--;
        var isSuperseded = options != Options;
        if (isSuperseded)
        {
            return;
        }

        // Keep the controls after an error, so that the change can be undone.
        if (preview.Problem is not null)
        {
            preview = preview with { Layout = preview.Layout ?? _preview.Layout };
        }

        Show(preview);
        Imports.CachePreview(Owner, PreviewId, preview);
        Snackbar.Clear();
        Snackbar.Add($"Preview updated: {FoundText}.", configure: snackbar => snackbar.HideIcon = true);
    }
}
