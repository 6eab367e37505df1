using Interview.Exchange.Spreadsheets;
using Interview.Playback.Formatting;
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

    private ImportPreview? _preview;
    private List<GridRow> _rows = [];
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

    private int Count => _rows.Count;

    private int Selected => _rows.Count(row => row.IsSelected);

    private string Found => $"{Numbers.FormatCount(Count)} {(Count == 1 ? "question" : "questions")} found";

    private string? Comparison
    {
        get
        {
            var added = _rows.Count(row => row.Existing is null);
            var changed = _rows.Count(row => row.IsChanged);
            return added == Count ? null : $"{Count - added - changed} unchanged, {changed} changed, {added} new.";
        }
    }

    private string? Suggestions => _rows.Count(row => row.IsSuggestion) switch
    {
        0 => null,
        1 => "1 is similar to a question that you have, and won't replace it unless you choose that.",
        var count => $"{count} are similar to questions that you have, and won't replace them unless you choose that.",
    };

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        Show(Imports.FindPreview(Owner, PreviewId));
        Options = _preview?.File.SheetOptions ?? Options;
    }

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

    private static void ToggleMatch(GridRow row)
    {
        if (row.IsSuggestion)
        {
            row.AcceptMatch();
        }
        else
        {
            row.Unmatch();
        }
    }

    // Changed questions come first, because they overwrite something. Suggestions are next, because they could.
    private void Show(ImportPreview? preview)
    {
        _preview = preview;
        var rows = preview?.Rows ?? [];
        _rows = [.. rows.OrderBy(row => (!row.IsChanged, !row.IsSuggestion, row.Existing is not null))];
    }

    // The click goes through the circuit, so that the post can't overtake the last edit.
    private async Task Submit() => await Js.InvokeVoidAsync("document.forms.save-import.requestSubmit");

    private Task SetHeader(SheetLayout layout, int index) =>
        Reread(Options with { HeaderRow = layout.FirstRows.ElementAtOrDefault(index)?.Number ?? 0 });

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
        if (options == Options)
        {
            // Keep the controls after an error, so that the change can be undone.
            Show(preview.Problem is null ? preview : preview with { Layout = preview.Layout ?? _preview.Layout });
            Imports.CachePreview(Owner, PreviewId, _preview);
            Snackbar.Clear();
            Snackbar.Add($"Preview updated: {Found}.", configure: snackbar => snackbar.HideIcon = true);
        }
    }
}
