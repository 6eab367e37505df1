using System.Collections.Immutable;
using Interview.Data.Questions;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Sets;
using Interview.Playback.Drawing;
using Interview.Questions;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Shows one question for as long as it lives, so it needs a key.</summary>
public sealed partial class QuestionPane(TeamItems items, IDialogService dialogs, ISnackbar snackbar)
{
    private bool _isOwn;
    private TeamItem _opened = null!;

    [Parameter, EditorRequired] public required Team Team { get; set; }

    [Parameter, EditorRequired] public Guid User { get; set; }

    [Parameter, EditorRequired] public required Question Question { get; set; }

    /// <summary>The team's questions.</summary>
    [Parameter] public ImmutableArray<Question> Own { get; set; } = [];

    /// <summary>The team's sets, except for the one that's open.</summary>
    [Parameter] public IEnumerable<SetOverview> OtherSets { get; set; } = [];

    [Parameter] public ItemReport? Report { get; set; }

    [Parameter] public RenderFragment? MenuItems { get; set; }

    /// <summary>Notices above the question.</summary>
    [Parameter] public RenderFragment? ChildContent { get; set; }

    /// <summary>Raised when the stored question has changed.</summary>
    [Parameter] public EventCallback Saved { get; set; }

    [Inject] private ItemEditSession Session { get; set; } = null!;

    [Inject] private QuestionBank Bank { get; set; } = null!;

    private bool IsEditable => _isOwn && Team.Role.Allows(TeamRight.Curate) && Session.Item.State != ItemState.Retired;

    private QuestionForm? Form => IsEditable ? Session.Draft.Form : null;

    private Question Shown => _isOwn ? Session.Item.Question : Question;

    private Question? Runnable => _isOwn ? Session.Checked.Runnable : Question;

    private string EditingHint
    {
        get
        {
            var titles = OtherSets.Where(set => set.Draft.MayAsk(Shown)).Select(set => $"“{set.Title}”").ToList();
            return titles.Count == 0 ? "Click any text to edit" : $"Edits also change {Prose.FormatList(titles)}";
        }
    }

    /// <summary>Waits for pending saves, and returns whether they succeeded.</summary>
    public async Task<bool> Flush()
    {
        await Session.Saving;
        return Session.Outcome == TeamOutcome.Succeeded;
    }

    /// <inheritdoc/>
    protected override Task OnInitializedAsync()
    {
        Session.Retries.Slowed = StateHasChanged;
        return OwnQuestions.IsOwn(Question.Id) ? Load() : Task.CompletedTask;
    }

    private async Task Load()
    {
        if (await Session.Retries.Run(() => items.Find(User, Team.Id, Question.Id)) is { } item)
        {
            await Session.Open(User, Team.Id, item);
            _opened = item;
            _isOwn = true;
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

        var before = Session.Item.LatestSource;
        await Session.Save();
        StateHasChanged();
        if (Session.Item.LatestSource != before)
        {
            await Saved.InvokeAsync();
        }

        return Session.Outcome == TeamOutcome.Succeeded;
    }

    private Task<bool> KeepMine()
    {
        Session.AllowOverwrite();
        return Save();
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

    private async Task ApplyStep(ItemStep step)
    {
        if (!await Flush())
        {
            return;
        }

        var outcome = await items.ApplyStep(User, Team.Id, Shown.Id, Shown.ContentHash, step, comment: "");
        snackbar.ShowRefusal(outcome);
        await Reload();
    }

    private async Task ShowHistory()
    {
        var isSaved = await Flush();
        await ItemHistoryDialog.Show(dialogs, Team, User, Session.Item);
        if (isSaved)
        {
            await Reload();
        }
    }
}
