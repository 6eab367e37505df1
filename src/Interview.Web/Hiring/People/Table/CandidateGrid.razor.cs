using Interview.Data.Emails;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Playback.Formatting;
using Interview.Web.Hiring.Deciding;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace Interview.Web.Hiring.People.Table;

/// <summary>The candidates table, with its filters and its selection. It loads one page at a time.</summary>
public sealed partial class CandidateGrid(TeamStore teams, IDialogService dialogs, IJSRuntime js, TimeProvider time)
    : IDisposable
{
    private static readonly TimeSpan EmailCheckInterval = TimeSpan.FromSeconds(2);

    private readonly SelectedStages _selected = new();
    private readonly PeriodicTimer _timer = new(EmailCheckInterval, time);
    private MudDataGrid<ListedCandidate> _grid = null!;
    private CandidateTable? _table;
    private int _loadCount;
    private int _gridPage;
    private bool _isDialogOpen;

    [Parameter, EditorRequired] public Guid TeamId { get; set; }

    [Parameter, EditorRequired] public Guid User { get; set; }

    /// <summary>The query to start with.</summary>
    [Parameter, EditorRequired] public required CandidateQuery Query { get; set; }

    /// <summary>What the page has loaded. It doesn't reach the circuit.</summary>
    [CascadingParameter] private CandidateTable? Prerendered { get; set; }

    [Inject] private CandidateTableLoader Loader { get; set; } = null!;

    private bool IsGrouped => _table!.List.GroupCounts.Count > 0
        || (_table.List.HasSeveralRankings && _table.Query.Order == CandidateOrder.Default);

    private string EmptyText => _table switch
    {
        { List.Total: > 0, Query.IsUntold: true } => "No one is waiting to be told.",
        { List.Total: > 0 } => "No one is in this list.",
        { Query.Search: not "" } => "No one matches that.",
        _ => "No candidates yet.",
    };

    private string LimitText =>
        $"You can decide on up to {CandidateDecisions.MaxStages} together, "
        + $"so that leaves {Numbers.FormatCount(_selected.LeftOut)} for afterward.";

    /// <inheritdoc/>
    public void Dispose() => _timer.Dispose();

    internal Task Decide(List<HiringStage> stages, Decision decision) => ShowDialog(stages, decision, isNew: true);

    internal Task Tell(List<HiringStage> stages, Decision decision) => ShowDialog(stages, decision, isNew: false);

    /// <summary>Posts one of the page's forms about an invitation.</summary>
    internal async Task Post(string form, Guid test, Guid candidate) =>
        await (await Import()).InvokeVoidAsync("post", form, new { test, candidate });

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        _table = Prerendered;
        if (_table is null && await teams.Find(User, TeamId) is { } team)
        {
            _table = await Loader.Load(User, team, Query);
        }
    }

    /// <summary>Shows when an email has gone out.</summary>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        while (firstRender && await _timer.WaitForNextTickAsync())
        {
            if (_table?.List.Statuses.Values.Any(status => status.Sent?.Email == EmailState.Waiting) == true)
            {
                await Load(_table.Query);
                await _grid.ReloadServerData();
            }
        }
    }

    private ValueTask<IJSObjectReference> Import() =>
        js.InvokeAsync<IJSObjectReference>("import", $"./{Assets["hiring/candidates.js"]}");

    private async Task<GridData<ListedCandidate>> LoadPage(GridState<ListedCandidate> state, CancellationToken cancel)
    {
        // After a new filter, the grid asks once more for the page that it had.
        var isTurned = state.Page != _gridPage && state.Page + 1 != _table!.Query.Page;
        _gridPage = state.Page;
        if (isTurned)
        {
            await Load(_table!.Query with { Page = state.Page + 1 });
            await UpdateUrl();
            await (await Import()).InvokeVoidAsync("scrollToTable");
        }

        return new GridData<ListedCandidate> { Items = _table!.List.Rows, TotalItems = _table.List.ListedCount };
    }

    private async Task Show(CandidateQuery query)
    {
        await Load(query);
        await _grid.ReloadServerData();
        await UpdateUrl();
    }

    private async Task Load(CandidateQuery query)
    {
        // A slow search mustn't replace a later one.
        var count = ++_loadCount;
        var table = await Loader.Load(User, _table!.Team, query);
        if (table is not null && count == _loadCount)
        {
            _table = table;
            _selected.KeepOnly(table.ListSelectable(table.List.AllRows));
            StateHasChanged();
        }
    }

    private async Task UpdateUrl() =>
        await (await Import()).InvokeVoidAsync("replaceUrl", _table!.GetUrl(_table.Query));

    /// <summary>Lists a group's rows on all pages.</summary>
    private IEnumerable<ListedCandidate> ListGroup(object? heading) =>
        _table!.List.AllRows.Where(row => StageText.GetGroup(row.Main) == heading as string);

    private string CountGroup(HiringStage stage) =>
        _table!.List.GroupCounts.TryGetValue(RankingGroups.Of(stage), out var count) ? Numbers.FormatCount(count) : "";

    private List<HiringStage> ListSelected() =>
        [.. _table!.ListSelectable(_table.List.AllRows).Where(_selected.Contains)];

    private void Select(List<HiringStage> stages, bool isSelected)
    {
        if (isSelected)
        {
            _selected.Add(stages);
        }
        else
        {
            _selected.Remove(stages);
        }
    }

    private async Task ShowDialog(List<HiringStage> stages, Decision decision, bool isNew)
    {
        // Ignore the second half of a double click.
        if (_isDialogOpen)
        {
            return;
        }

        _isDialogOpen = true;
        var person = stages is [var only]
            ? _table!.List.AllRows.FirstOrDefault(row => row.Stages.Any(stage => stage.Id == only.Id))
            : null;
        var request = new DecisionRequest(TeamId, User, stages.ConvertAll(stage => stage.Id), decision, isNew)
        {
            OtherStages = [.. person?.Stages.Where(stage => stage.Id != stages[0].Id) ?? []],
            Shown = ShownResults.Serialize(stages),
        };
        if (await DecisionDialog.Show(dialogs, request))
        {
            _selected.Remove(stages);
        }

        _isDialogOpen = false;
        await Show(_table!.Query);
        await (await Import()).InvokeVoidAsync("restoreFocus", stages[0].Id);
    }
}
