using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Questions;
using Interview.Web.Hiring.Sets.Statistics;
using Interview.Web.Hiring.TeamQuestions.Editing;
using Interview.Web.Study.Quizzes;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace Interview.Web.Hiring.Sets.Workspace;

/// <summary>The set that a member has open. An edit shows at once, and is then saved.</summary>
internal sealed class SetWorkspaceState(
    QuestionSets sets,
    SetOverviews overviews,
    TeamQuestionStore questionStore,
    TeamStore teams,
    SetResultsLoader results,
    QuestionBank bank,
    TimeProvider time)
{
    private QuestionSet _stored = null!;
    private Guid? _test;
    private Dictionary<string, StringValues>? _unsavedEdits;

    /// <summary>Renders the page.</summary>
    public Action Changed { get; set; } = () => { };

    public DatabaseRetryPolicy Retries { get; } = new(time);

    public Guid User { get; private set; }

    public Team Team { get; private set; } = null!;

    public SetContext Context { get; private set; } = null!;

    public SetEditSession Editing { get; private set; } = null!;

    public SetRowBuilder Questions { get; private set; } = null!;

    public SetCheck Check { get; private set; } = null!;

    public List<SetRow> Rows { get; private set; } = [];

    public SetResults Results { get; private set; } = null!;

    public IReadOnlyList<SetOverview> TeamSets { get; private set; } = [];

    public RowSelection Selection { get; } = new();

    /// <summary>The latest pane of each question that was opened, by its ID. A pane saves its own edits.</summary>
    public Dictionary<string, QuestionPane> Panes { get; } = [with(StringComparer.Ordinal)];

    /// <summary>Whether everything is stored. That's unknown until the browser has said what it keeps.</summary>
    public bool IsSaved =>
        Editing is { Saving.IsCompletedSuccessfully: true, Problem: null, Refused: null }
        && !Panes.Values.Any(pane => pane.IsSaving)
        && _unsavedEdits is not null
        && ListUnsavedEdits().Count == 0;

    /// <summary>How often everything was loaded. An open question is read again when this changes.</summary>
    public int LoadCount { get; private set; }

    public SetDefinition Set => Editing.Draft.Definition;

    public bool CanEdit => Team.Role.Allows(TeamRight.Curate);

    public double EstimatedMinutes => Rows.Sum(row => row.Count * row.Minutes);

    private QuestionPane? SelectedPane => Panes.GetValueOrDefault(Selection.Question?.Id ?? "");

    /// <summary>Loads everything. Returns false if the member can't see the set.</summary>
    public async Task<bool> Load(Guid user, Guid teamId, Guid setId, Guid? test)
    {
        if (await teams.Find(user, teamId) is not { } team || await sets.Find(user, teamId, setId) is not { } set)
        {
            return false;
        }

        TeamSets = await overviews.ListForTeam(user, teamId) ?? [];
        Results = await results.Load(user, team, setId, test);
        Questions = new SetRowBuilder(bank, team, await questionStore.ListForTeam(user, teamId) ?? []);
        User = user;
        Team = team;
        _test = test;
        _stored = set;
        Editing = new SetEditSession(
            new SetDraft(set.Title, set.Draft.Sections.IsEmpty ? set.Draft.AddSection() : set.Draft),
            (basis, changed) => Retries.Run(() => sets.Merge(user, teamId, setId, basis, changed)));
        LoadCount++;
        BuildRows();
        UpdateContext();
        return true;
    }

    public async Task Reload()
    {
        await Flush();
        await Retries.Run(() => Load(User, Team.Id, _stored.Id, _test));
        Changed();
    }

    public async Task ReloadQuestions()
    {
        Questions =
            new SetRowBuilder(bank, Team, await Retries.Run(() => questionStore.ListForTeam(User, Team.Id)) ?? []);
        await ShowSaved();
    }

    /// <summary>Waits for pending saves. Returns false if the member has to resolve a refused one first.</summary>
    public async Task<bool> Flush()
    {
        await Editing.Saving;
        await Task.WhenAll(Panes.Values.Select(pane => pane.Flush()));
        return await FlushSelectedPane() && Editing.Problem is null;
    }

    /// <summary>Takes the browser's report: a query string of question IDs, each "sending" or "refused".</summary>
    public void SetUnsavedEdits(string report)
    {
        _unsavedEdits = QueryHelpers.ParseQuery(report);
        Changed();
    }

    /// <summary>The edits that only the browser or a pane has, except for those that belong to other sets.</summary>
    public List<UnsavedEdit> ListUnsavedEdits()
    {
        // A click, such as on the correct option, leaves no text in the browser.
        var refused = Panes.Where(pane => pane.Value.IsRefused && Questions.Labels.FindQuestion(pane.Key) is not null)
            .Select(pane => (Id: pane.Key, IsRefused: true));
        var reported = (_unsavedEdits ?? []).Select(entry => (Id: entry.Key, IsRefused: entry.Value == "refused"));
        return
        [
            .. reported.UnionBy(refused, edit => edit.Id, StringComparer.Ordinal)
                .Where(edit => OwnQuestions.IsOwn(edit.Id))
                .Select(edit => new UnsavedEdit(edit.Id, Questions.Labels.FindQuestion(edit.Id), edit.IsRefused))
                .Where(edit => edit.Question is null || Set.MayAsk(edit.Question) || Panes.ContainsKey(edit.QuestionId))
                .Take(SelectionSets.MaxQuestions),
        ];
    }

    /// <summary>Waits for the set's own saves. A refusal has its own notice, so the browser needn't retry.</summary>
    public async Task<bool> ConfirmSave()
    {
        await Editing.Saving;
        return true;
    }

    public Task Change(SetDefinition set) => Change(Editing.Draft with { Definition = set });

    public async Task Change(SetDraft draft)
    {
        var saving = Editing.Change(draft);
        BuildRows();
        Changed();
        await saving;

        // A colleague may have added a question that they've just written.
        await (Editing.IsMerged ? ReloadQuestions() : ShowSaved());
    }

    /// <summary>Changes the selection, unless the member has to resolve a refused edit first.</summary>
    public async Task Select(Action<RowSelection> select)
    {
        if (await FlushSelectedPane())
        {
            select(Selection);
        }

        Changed();
    }

    public ItemReport? FindReport(string? id) => Results.Reports.FirstOrDefault(report => report.Question.Id == id);

    public ItemReport? FindReport(SetRow row) => FindReport(row.Key) ?? FindReport((row.Part as FixedPart)?.CopyOf);

    private Task<bool> FlushSelectedPane() => SelectedPane?.Flush() ?? Task.FromResult(true);

    private async Task ShowSaved()
    {
        _stored = await Retries.Run(() => sets.Find(User, Team.Id, _stored.Id)) ?? _stored;
        BuildRows();
        UpdateContext();
        Changed();
    }

    private void BuildRows()
    {
        Check = Questions.Check(Set);
        Rows = Questions.Build(Set, Check);
        Selection.Follow(Rows);
    }

    private void UpdateContext() =>
        Context = new SetContext(User, Team, _stored, Check, Questions.Labels, Flush, Reload);
}
