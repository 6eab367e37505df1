using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Playback.Formatting;
using Interview.Web.Hiring.Sets;
using Interview.Web.Hiring.Sets.Adding;
using Interview.Web.Library.Questions.Grid;
using Interview.Web.Shared;
using Interview.Web.Study.Quizzes;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Lists a team's questions in the order in which they were added, and saves each change.</summary>
/// <remarks>Those in review come first, and retired ones last.</remarks>
public sealed partial class TeamQuestionList(
    TeamQuestionStore questionStore,
    TeamQuestionBatches batches,
    TeamStore teams,
    NavigationManager navigation,
    TimeProvider time)
{
    private const int MaxApprovalNotes = 100;

    private readonly Dictionary<GridRow, string?> _approvalNotes = [];
    private readonly AddDraft _adding = new();
    private List<GridRow> _rows = [];
    private Team? _team;
    private QuestionGrid _grid = null!;

    /// <summary>The team's ID.</summary>
    [Parameter, EditorRequired] public Guid TeamId { get; set; }

    /// <summary>The member's ID.</summary>
    [Parameter, EditorRequired] public Guid User { get; set; }

    /// <summary>The tab of the Add dialog that the URL opens, if any.</summary>
    [Parameter] public string? AddTab { get; set; }

    [Inject] private IDialogService Dialogs { get; set; } = null!;

    [Inject] private ISnackbar Snackbar { get; set; } = null!;

    [Inject] private SelectionSets Sets { get; set; } = null!;

    private bool CanEdit => _team?.Role.Allows(TeamRight.Curate) == true;

    /// <summary>The page reloads after a demotion, because a viewer may no longer see the questions.</summary>
    private TeamRight RequiredRight => _team?.Role.GetHighestRight() ?? TeamRight.Read;

    private bool RequiresApproval => _team?.ReviewsQuestions == true;

    private DatabaseRetryPolicy Retries => new(time);

    /// <inheritdoc/>
    protected override Task OnInitializedAsync() => Load();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender && CanEdit && FormText.ParseEnum<AddDialogTab>(AddTab, ignoreCase: true) is { } tab)
        {
            await Add(tab);
        }
    }

    private Task Add(AddDialogTab tab)
    {
        var request = new AddRequest("Add questions", _team!, User, [.. _rows.Select(row => row.Question)], ShowAdded);
        return AddDialog.Show(Dialogs, request, _adding, tab);
    }

    private async Task ShowAdded(AddedQuestions added)
    {
        await Load();
        StateHasChanged();
        var saved = added.Questions.IsEmpty ? "" : $"Saved {Numbers.Pluralize(added.Questions.Length, "question")}. ";
        var message = saved + added.Import?.Note;
        if (added.Import is not { } import)
        {
            Snackbar.Add(message);
            return;
        }

        Snackbar.OfferUndo(message, Undo, import.AddedSetUrl);

        async Task Undo()
        {
            Snackbar.Add(await import.Undo());
            await Load();
            StateHasChanged();
        }
    }

    private async Task Load()
    {
        _team = await teams.Find(User, TeamId);
        var teamQuestions = await questionStore.ListForTeam(User, TeamId) ?? [];
        _rows = [.. teamQuestions
            .OrderBy(teamQuestion => GetSortOrder(teamQuestion.State))
            .Select(teamQuestion => new GridRow(teamQuestion.Question) { State = teamQuestion.State })];

        // Each question in review is loaded with its history, which determines who can approve it.
        foreach (var row in _rows.Where(row => row.State == TeamQuestionState.InReview).Take(MaxApprovalNotes))
        {
            if (_team is not null && await questionStore.Find(User, TeamId, row.Question.Id) is { } teamQuestion)
            {
                _approvalNotes[row] = PendingApprovalText.Describe(teamQuestion, _team);
            }
        }
    }

    private static int GetSortOrder(TeamQuestionState state) => state switch
    {
        TeamQuestionState.InReview => 0,
        TeamQuestionState.Retired => 2,
        _ => 1,
    };

    private string? FindApprovalNote(GridRow row) =>
        row.State == TeamQuestionState.InReview ? _approvalNotes.GetValueOrDefault(row) : null;

    private bool CanRestore(IReadOnlyList<GridRow> rows) =>
        !RequiresApproval && rows.Count > 0 && rows.All(row => row.State == TeamQuestionState.Retired);

    private Task<string?> Save(IEnumerable<TeamQuestionEdit> edits) =>
        Write(() => batches.Save(User, TeamId, [.. edits]));

    private async Task<GridResult> RetireOrRestore(IReadOnlyList<GridRow> rows)
    {
        var count = Numbers.Pluralize(rows.Count, "question");
        if (CanRestore(rows))
        {
            return new GridResult(await Restore(rows) ?? $"Restored {count}.");
        }

        // Restoring publishes a question, which would skip its approval.
        var canUndo = !RequiresApproval && rows.All(row => row.State == TeamQuestionState.Published);
        if (await Retire(rows) is { } error)
        {
            return new GridResult(error);
        }

        var result = new GridResult($"Retired {count}. Open tests don't change until you update their sets.");
        return canUndo ? result with { Undo = () => Restore(rows), Redo = () => Retire(rows) } : result;
    }

    private Task<string?> Retire(IReadOnlyList<GridRow> rows) =>
        Write(() => batches.Retire(User, TeamId, [.. rows.Select(row => row.Question)]));

    private Task<string?> Restore(IReadOnlyList<GridRow> rows) =>
        Write(() => batches.Publish(User, TeamId, [.. rows.Select(row => row.Question)]));

    private async Task<string?> CreateSet(IReadOnlyList<GridRow> rows)
    {
        // IDs ascend in the order of the imported file.
        var questions = rows.Where(row => row.State != TeamQuestionState.Retired).Select(row => row.Question)
            .OrderBy(question => question.Id, StringComparer.Ordinal).ToList();
        if (questions.Count is 0 or > SelectionSets.MaxQuestions)
        {
            return $"Select 1 to {SelectionSets.MaxQuestions} questions that aren't retired.";
        }

        var set = await Retries.Run(() => Sets.FindOrCreate(User, TeamId, questions));
        if (set is not Guid id)
        {
            return set.Refusal?.Message;
        }

        navigation.NavigateTo($"/teams/{TeamId}/sets/{id}", forceLoad: true);
        return null;
    }

    /// <summary>Runs a write, and refreshes the rows in place. Returns an error message, or null.</summary>
    private async Task<string?> Write<T>(Func<Task<Result<T>>> write)
        where T : notnull
    {
        var result = await Retries.Run(write);
        _team = await Retries.Run(() => teams.Find(User, TeamId));
        var current = await Retries.Run(() => questionStore.ListForTeam(User, TeamId)) ?? [];
        var matches = _rows.Join(
            current,
            row => row.Question.Id,
            teamQuestion => teamQuestion.Question.Id,
            ValueTuple.Create,
            StringComparer.Ordinal);
        foreach (var (row, teamQuestion) in matches)
        {
            row.Question = teamQuestion.Question;
            row.State = teamQuestion.State;
        }

        return result is Refusal refusal ? $"Nothing was saved. {refusal.Message}" : null;
    }
}
