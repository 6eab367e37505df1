using System.Collections.Immutable;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Playback.Drawing;
using Interview.Questions;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Shows one question for as long as it lives, so it needs a key.</summary>
public sealed partial class QuestionPane(TeamQuestionStore questionStore, IDialogService dialogs, ISnackbar snackbar)
    : IDisposable
{
    private bool _isOwn;
    private bool _editsAllSets;
    private bool _isCopying;
    private bool _isClosed;

    /// <summary>The copy that took the member's edits in the question's place, if any.</summary>
    private string? _copyId;

    /// <summary>The set in which the browser's draft was begun, if it waits for a choice of sets.</summary>
    private Guid? _draftSet;
    private TeamQuestion _opened = null!;

    [Parameter, EditorRequired] public required Team Team { get; set; }

    [Parameter, EditorRequired] public Guid User { get; set; }

    [Parameter, EditorRequired] public required Question Question { get; set; }

    /// <summary>The team's questions.</summary>
    [Parameter] public ImmutableArray<Question> Own { get; set; } = [];

    /// <summary>The set that's open, if any.</summary>
    [Parameter] public Guid? SetId { get; set; }

    /// <summary>The team's sets, except for the one that's open.</summary>
    [Parameter] public IEnumerable<SetOverview> OtherSets { get; set; } = [];

    /// <summary>Puts a copy in the question's place in the open set. Without it, an edit is for all sets.</summary>
    [Parameter] public EventCallback<Question> Copied { get; set; }

    [Parameter] public ItemReport? Report { get; set; }

    [Parameter] public RenderFragment? MenuItems { get; set; }

    /// <summary>Notices above the question.</summary>
    [Parameter] public RenderFragment? ChildContent { get; set; }

    /// <summary>Whether the pane is only there to hold and send an unsaved edit.</summary>
    [Parameter] public bool IsHidden { get; set; }

    /// <summary>Raised when the stored question has changed, or a save has had another outcome than the last.</summary>
    [Parameter] public EventCallback Saved { get; set; }

    /// <summary>Raised when <see cref="IsSaving"/> may have changed.</summary>
    [Parameter] public EventCallback SavingChanged { get; set; }

    /// <summary>Undoes a removal in the question with the given ID, for a page that opens and closes panes.</summary>
    [Parameter] public Func<string, RemovedFormRow, Task>? UndoRemoval { get; set; }

    /// <summary>Whether an edit is on its way to the database. A save that has thrown never arrives.</summary>
    internal bool IsSaving => _isCopying || !Session.Saving.IsCompletedSuccessfully;

    /// <summary>Whether the editor holds an edit that couldn't be saved.</summary>
    internal bool IsRefused => Session.Refusal is not null || Session.IsPending;

    [Inject] private TeamQuestionEditSession Session { get; set; } = null!;

    [Inject] private QuestionWriter Writer { get; set; } = null!;

    [Inject] private QuestionBank Bank { get; set; } = null!;

    private bool IsRetired => Session.TeamQuestion.State == TeamQuestionState.Retired;

    /// <summary>If the question was retired during an edit, the editor stays, so that the edit isn't lost.</summary>
    private bool IsEditable => _isOwn && Team.Role.Allows(TeamRight.Curate) && (!IsRetired || IsRefused);

    private QuestionForm? Form => IsEditable ? Session.Draft.Form : null;

    private Question Shown => _isOwn ? Session.TeamQuestion.Question : Question;

    private Question? Runnable => _isOwn ? Session.Checked.Runnable : Question;

    private List<string> OtherTitles =>
        [.. OtherSets.Where(set => set.Draft.MayAsk(Shown)).Select(set => $"“{set.Title}”")];

    private bool CanCopy => Copied.HasDelegate && OtherTitles.Count > 0;

    private bool NeedsScope => !_editsAllSets && (CanCopy || _draftSet is not null);

    private bool IsDraftFromHere => CanCopy && (_draftSet ?? SetId) == SetId;

    /// <summary>
    /// What the browser keeps with its draft: the edited text's hash, a held edit's set, the answer, and the fields'
    /// hashes.
    /// </summary>
    private string Basis => string.Join(
        ' ',
        Session.BasisHash,
        NeedsScope ? _draftSet ?? SetId : null,
        Uri.EscapeDataString(Form?.DescribeAnswer() ?? ""),
        Session.FieldHashes);

    private string EditingHint =>
        OtherTitles.Count == 0 ? "Click any text to edit" : $"Also in {Prose.FormatList(OtherTitles)}";

    private string AllSets => OtherTitles.Count switch
    {
        1 => "both",
        2 => "all three",
        var others => $"all {others + 1}",
    };

    /// <summary>Waits for pending saves. Returns false if the member has to resolve a refused one first.</summary>
    public async Task<bool> Flush()
    {
        await Session.Saving;

        // No edit can fix a question that's retired or gone, so that mustn't block the page.
        return Session is { IsPending: false, Refusal: null or Refusal.NotFound };
    }

    /// <inheritdoc/>
    public void Dispose() => _isClosed = true;

    /// <summary>Puts back a removed option or rubric point, and saves the question.</summary>
    internal async Task PutBack(RemovedFormRow removed)
    {
        if (_isClosed)
        {
            // The question may have changed since. The removal was saved for all sets, and so is this.
            await Session.Saving;
            await Load();
            _editsAllSets = true;
        }

        if (!IsEditable)
        {
            snackbar.Add("That can't be undone, because the question can no longer be edited.", Severity.Error);
            return;
        }

        if (Session.Draft.Form is null)
        {
            Session.Draft.TryShowForm();
        }

        if (removed.PutBack(Form) is { } problem)
        {
            snackbar.Add(problem, Severity.Error);
            return;
        }

        if (!await Save() && _isClosed)
        {
            snackbar.Add("That can't be undone here. Open the question, and restore it from its history.");
        }
    }

    /// <summary>With a question's ID, this is the key under which the browser keeps a member's unsaved text.</summary>
    internal static string GetDraftPrefix(Guid team, Guid user) => $"/teams/{team}/{user}/";

    /// <inheritdoc/>
    protected override Task OnInitializedAsync()
    {
        Session.Retries.Slowed = StateHasChanged;
        Session.NeedsScope = () => NeedsScope;
        return OwnQuestions.IsOwn(Question.Id) ? Load() : Task.CompletedTask;
    }

    private async Task Load()
    {
        if (await Session.Retries.Run(() => questionStore.Find(User, Team.Id, Question.Id)) is { } teamQuestion)
        {
            await Session.Open(User, Team.Id, teamQuestion);
            _opened = teamQuestion;
            _isOwn = true;
            _draftSet = null;
        }
    }

    private async Task Reload()
    {
        await Session.Saving;
        await Load();
        await Saved.InvokeAsync();
    }

    private async Task<bool> Save()
    {
        if (!IsEditable)
        {
            return true;
        }

        var before = (Session.TeamQuestion.LatestSource, Session.TeamQuestion.State, Session.Refusal, IsRefused);
        var saving = Session.Save();
        await SavingChanged.InvokeAsync();
        await saving;
        StateHasChanged();
        if ((Session.TeamQuestion.LatestSource, Session.TeamQuestion.State, Session.Refusal, IsRefused) != before)
        {
            await Saved.InvokeAsync();
        }

        await SavingChanged.InvokeAsync();
        return !IsRefused;
    }

    private Task Undo(RemovedFormRow removed) =>
        UndoRemoval is null ? PutBack(removed) : UndoRemoval(_copyId ?? Question.Id, removed);

    private void RestoreBasis(string? basis)
    {
        var parts = (basis ?? "").Split(' ');
        Session.RestoreBasis(
            parts[0], Uri.UnescapeDataString(parts.ElementAtOrDefault(2) ?? ""), parts.ElementAtOrDefault(3) ?? "");
        _draftSet ??= parts is [_, var set, ..] && Guid.TryParse(set, out var id) ? id : null;
    }

    /// <summary>A question opens in the form, but the browser may restore an edit that was made as Markdown.</summary>
    private void RestoreMarkdown(ChangeEventArgs args)
    {
        if (args.Value is string { Length: > 0 } text)
        {
            Session.Draft.ShowMarkdown();
            Session.Draft.Markdown = text;
        }
    }

    /// <summary>Shows the question's new state. Reloading would drop a refused edit, so that's saved again.</summary>
    private async Task Refresh()
    {
        await Session.Saving;
        await (IsRefused ? Save() : Reload());
    }

    private Task<bool> EditAllSets()
    {
        _editsAllSets = true;
        return Save();
    }

    private async Task EditOnlyThisSet()
    {
        // Ignore the second half of a double click.
        if (_isCopying)
        {
            return;
        }

        _isCopying = true;
        var (copy, problem) = await Writer.Add(
            User, Team.Id, new QuestionDraft(TeamQuestionText.WithoutId(Shown.Source)));
        var result = copy is null ? new Refusal.NotFound() : await Session.SaveAs(copy);
        if (result is Done)
        {
            _copyId = copy!.Id;
            await Load();
            await Copied.InvokeAsync(copy);
        }
        else
        {
            snackbar.Add($"This question can't be copied. {problem ?? result.Refusal?.Message}");
        }

        _isCopying = false;
        await SavingChanged.InvokeAsync();
    }

    private Task<bool> KeepMine()
    {
        Session.AllowOverwrite();
        return Save();
    }

    private async Task UseTheirs()
    {
        await Session.Saving;
        await Session.UseTheirs();
        _opened = Session.TeamQuestion;
        await Save();
        await Saved.InvokeAsync();
    }

    private Task<bool> Reset(string source)
    {
        Session.Reset(source);
        return Save();
    }

    private void SwitchEditor()
    {
        if (Session.Checked.IsRunRemoved)
        {
            Session.Reset(Session.Checked.Source);
        }

        if (Form is not null)
        {
            Session.Draft.ShowMarkdown();
        }
        else if (!Session.Draft.TryShowForm())
        {
            snackbar.Add("This question can only be edited as Markdown.");
        }
    }

    private async Task ApplyStep(ReviewStep step)
    {
        if (!await Flush())
        {
            return;
        }

        var result = await questionStore.ApplyStep(User, Team.Id, Shown.Id, Shown.ContentHash, step, comment: "");
        snackbar.ShowRefusal(result.Refusal);
        await Refresh();
    }

    private async Task ShowHistory()
    {
        await Session.Saving;
        if (Session.HasUnseenEdits)
        {
            // Otherwise, they would be merged into the text that's restored.
            await Refresh();
        }

        var chosen = await TeamQuestionHistoryDialog.Show(dialogs, Team, User, Session.TeamQuestion, NeedsScope);
        await (chosen is null ? Refresh() : Reset(chosen));
    }
}
