using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Exchange.Items;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace Interview.Web.Library.Questions.Grid;

/// <summary>Searches, selects, and edits a team's questions.</summary>
public sealed partial class QuestionGrid(
    OwnQuestions parser, QuestionBank bank, NavigationManager navigation, IJSRuntime js)
{
    private const int MaxTopicLength = 80;
    private const int MaxPointsLength = 7;

    private string _search = navigation.GetQueryValue("q") ?? "";
    private string _status = navigation.GetQueryValue("state") ?? "";
    private int _page;
    private string? _url;
    private string _kind = "";
    private string _topic = "";
    private string _points = "";
    private GridResult _result = new(Message: null);
    private Task _lastCommand = Task.CompletedTask;

    // Tells the page's script to compare each cell with its stored value again.
    private int _revision;

    /// <summary>The rows, which the grid changes in place.</summary>
    [Parameter, EditorRequired] public required IReadOnlyList<GridRow> Rows { get; set; }

    /// <summary>The page to start on, from 1.</summary>
    [Parameter] public int Page { get; set; } = 1;

    /// <summary>The number of rows on a page.</summary>
    [Parameter] public int PageSize { get; set; } = Pager.Size;

    /// <summary>Whether selecting and editing are off.</summary>
    [Parameter] public bool IsReadOnly { get; set; }

    /// <summary>Stores edits, and returns an error message or null.</summary>
    [Parameter, EditorRequired] public required Func<IEnumerable<TeamQuestionEdit>, Task<string?>> Save { get; set; }

    /// <summary>Raised after a row or the selection changes.</summary>
    [Parameter] public EventCallback Changed { get; set; }

    /// <summary>More buttons for the selected rows.</summary>
    [Parameter] public RenderFragment<IReadOnlyList<GridRow>>? Actions { get; set; }

    /// <summary>What follows a row's question.</summary>
    [Parameter] public RenderFragment<GridRow>? RowFooter { get; set; }

    private static IEnumerable<SelectOption> BulkKinds => KindConverter.Kinds
        .Select(kind => new SelectOption(kind, QuestionKinds.Get(kind).Label)).Prepend(new("", "Kind"));

    private int PageCount => Pager.CountPages(Rows.Count(IsShown), PageSize);

    private IEnumerable<string> Topics =>
        Rows.Select(row => row.Question.TeamTopic).OfType<string>().Distinct(StringComparer.Ordinal);

    private IEnumerable<SelectOption> Statuses => Rows.CountBy(row => (row.StatusKey, row.Status))
        .Select(status => new SelectOption(status.Key.StatusKey, $"{status.Key.Status} ({status.Value})"))
        .Prepend(new("", $"All ({Rows.Count})"));

    /// <summary>Runs a command after earlier ones, so that it sees their changes, and shows its result.</summary>
    internal Task Run(Func<Task<GridResult>> command)
    {
        _lastCommand = RunAfter(_lastCommand);
        return _lastCommand;

        async Task RunAfter(Task previous)
        {
            await previous;
            _result = await command();
            _revision++;
            StateHasChanged();
            await Changed.InvokeAsync();
        }
    }

    internal Task Edit(IReadOnlyList<GridRow> rows, RowEdit edit) =>
        Run(() => new GridEditor(parser, Save).Edit([.. rows.Where(row => !IsLocked(row))], edit));

    /// <inheritdoc/>
    protected override void OnInitialized() => _page = Page - 1;

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (!Rows.Any(row => row.StatusKey == _status))
        {
            _status = "";
        }
    }

    /// <summary>Keeps the search and the page in the URL. Navigating there would lose the selection.</summary>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        var url = GetUrl(_page + 1);
        var hasChanged = !firstRender && url != _url;
        _url = url;
        if (hasChanged)
        {
            await js.InvokeVoidAsync("history.replaceState", null, "", url);
        }
    }

    private static IEnumerable<SelectOption> ListKinds(GridRow row) => row.Kinds.Order(StringComparer.Ordinal)
        .Select(kind => new SelectOption(kind, QuestionKinds.Get(kind).Label));

    private List<GridRow> ListSelectedRows() => [.. Rows.Where(row => row.IsSelected)];

    private bool IsLocked(GridRow row) => IsReadOnly || row.State == TeamQuestionState.Retired;

    private static string GetStatusOrder(GridRow row) => $"{row.Status} {row.Question.Level}";

    private bool IsShown(GridRow row)
    {
        if (_status.Length > 0 && row.StatusKey != _status)
        {
            return false;
        }

        var question = row.Question;
        return _search.Split(' ', StringSplitOptions.RemoveEmptyEntries).All(word =>
            $"{question.Title} {question.TeamTopic} {question.Topic} {question.Prompt.Plain}"
                .Contains(word, StringComparison.OrdinalIgnoreCase));
    }

    private string DescribeSelection(List<GridRow> selected)
    {
        var text = $"{Numbers.FormatCount(selected.Count)} of {Numbers.FormatCount(Rows.Count)} selected";
        var hiddenCount = selected.Count(row => !IsShown(row));
        return hiddenCount == 0 ? text : $"{text}, including {Numbers.FormatCount(hiddenCount)} that the search hides";
    }

    private string GetUrl(int page)
    {
        var parameters = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["q"] = RowEdit.NullIfBlank(_search),
            ["state"] = RowEdit.NullIfBlank(_status),
            [ListUrl.Page] = page > 1 ? page : null,
        };
        return "/" + navigation.ToBaseRelativePath(navigation.GetUriWithQueryParameters(parameters));
    }

    private Task Select(HashSet<GridRow> selected)
    {
        foreach (var row in Rows)
        {
            row.IsSelected = selected.Contains(row);
        }

        return Changed.InvokeAsync();
    }

    private Task EditSelection(List<GridRow> rows)
    {
        var edit = new RowEdit(RowEdit.NullIfBlank(_kind), RowEdit.NullIfBlank(_topic), RowEdit.NullIfBlank(_points));
        _kind = "";
        _topic = "";
        _points = "";
        return Edit(rows, edit);
    }

    // The cell keeps showing what was typed while it's being saved.
    private async Task EditCell(GridRow row, RowEdit edit)
    {
        var pending = edit.AddTo(row.PendingEdit);
        row.PendingEdit = pending;
        await Edit([row], edit);
        if (ReferenceEquals(row.PendingEdit, pending))
        {
            row.PendingEdit = null;
        }

        _revision++;
        StateHasChanged();
    }
}
