using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Playback.Drawing;
using Interview.Questions;
using Interview.Web.Hiring.Interviewing;
using Interview.Web.Shared.Controls;
using Interview.Web.Study.Quizzes;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.Sets.Updating;

/// <summary>The right side of a set's header: its pending edits or approval, its buttons, and its menu.</summary>
public sealed partial class SetActions
{
    private SetStatus _status = new([], [], Pending: null, Review: null);
    private SetContext? _loaded;
    private Task _loading = Task.CompletedTask;
    private Dictionary<SetPart, string> _reportedRows = [];
    private bool _isBusy;

    [Parameter, EditorRequired] public required SetContext Context { get; set; }

    /// <summary>The rest of the set's menu.</summary>
    [Parameter] public RenderFragment? MenuItems { get; set; }

    /// <summary>Raised with "Edited" or "New" for each row that invited people don't have yet.</summary>
    [Parameter] public EventCallback<IReadOnlyDictionary<SetPart, string>> PendingRowsChanged { get; set; }

    [Inject] private SetStatusLoader Statuses { get; set; } = null!;
    [Inject] private QuestionSets Sets { get; set; } = null!;
    [Inject] private SetOverviews Overviews { get; set; } = null!;

    [Inject] private SetDiscards Discards { get; set; } = null!;
    [Inject] private SetReviews Reviews { get; set; } = null!;
    [Inject] private SetTrial Trial { get; set; } = null!;
    [Inject] private TimeProvider Time { get; set; } = null!;
    [Inject] private IDialogService Dialogs { get; set; } = null!;
    [Inject] private ISnackbar Snackbar { get; set; } = null!;
    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private bool HasFaults => !Context.Check.Faults.IsEmpty;

    private bool IsNeverApproved => Context.Team.ReviewsSets && Context.Set.Versions.IsEmpty;

    private bool CanInvite => !HasFaults && !Context.Set.IsArchived && !IsNeverApproved;

    private string InterviewsUrl => $"{Context.Url}/interviews";

    private string NewInterviewUrl => StartLiveInterviewForm.GetUrl(InterviewsUrl);

    private string InviteUrl => _status.OpenTests is [var test, ..]
        ? $"{GetUrl(test)}/invite"
        : $"{Context.TeamUrl}/start?set={Context.Set.Id}";

    private string PublicLinkUrl => $"{InviteUrl}#public";

    /// <summary>The open tests, or else the newest one, whose settings can reopen it.</summary>
    private IEnumerable<Assessment> LatestTests =>
        _status.OpenTests.Count > 0 ? _status.OpenTests : _status.Tests.Take(1);

    private IEnumerable<Assessment> EditableTests => Context.CanEdit ? LatestTests : [];

    /// <inheritdoc/>
    protected override Task OnParametersSetAsync()
    {
        if (!ReferenceEquals(_loaded, Context))
        {
            _loaded = Context;
            _loading = Load(Context);
        }

        return _loading;
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        var rows = _status.LabelRows();
        if (!rows.SequenceEqual(_reportedRows))
        {
            _reportedRows = rows;
            await PendingRowsChanged.InvokeAsync(rows);
        }

        if (firstRender && Navigation.GetQueryValue("update") is not null && Context.CanEdit && _status.HasEdits)
        {
            await UpdateDialog.Show(Dialogs, Context, InviteUrl);
        }
    }

    private async Task Load(SetContext context)
    {
        var status = RendererInfo.IsInteractive
            ? await new DatabaseRetryPolicy(Time).Run(() => Statuses.Load(context))
            : await Statuses.Load(context);

        // A later save may have overtaken this one.
        if (ReferenceEquals(_loaded, context))
        {
            _status = status;
        }
    }

    private string GetUrl(Assessment test) => $"{Context.TeamUrl}/assessments/{test.Id}";

    /// <summary>Runs a command once everything is saved. It ignores the second half of a double click.</summary>
    private async Task Run(Func<Task> command)
    {
        if (_isBusy)
        {
            return;
        }

        _isBusy = true;
        if (await Context.Flush())
        {
            await _loading;
            await command();
        }

        _isBusy = false;
    }

    private async Task Open(string url)
    {
        if (await Context.Flush())
        {
            Navigation.NavigateTo(url, forceLoad: true);
        }
    }

    private Task Invite(string url) =>
        _status is { HasEdits: true, IsInReview: false } ? UpdateDialog.Show(Dialogs, Context, url) : Open(url);

    private Task Update() => UpdateDialog.Show(Dialogs, Context);

    private Task ShowHistory() => Run(() => HistoryDialog.Show(Dialogs, Context));

    private async Task StartTrial()
    {
        if (await Trial.FindRunning(Context.User, Context.Team.Id, Context.Set.Id) is { } running)
        {
            var startsOver = await Dialogs.ShowMessageBoxAsync(
                "End your current attempt?",
                "You're already trying this set. Starting over ends that attempt, and uses your latest edits.",
                yesText: "Start over",
                noText: "Continue that attempt",
                cancelText: "Cancel");
            if (startsOver == false)
            {
                Navigation.NavigateTo(running, forceLoad: true);
            }

            if (startsOver != true)
            {
                return;
            }
        }

        if (await Trial.Start(Context.User, Context.Team.Id, Context.Set.Id) is { } url)
        {
            Navigation.NavigateTo(url, forceLoad: true);
        }
    }

    private async Task Discard()
    {
        if (_status.Pending is not { } pending || !await ConfirmForOtherSets(pending))
        {
            return;
        }

        var team = Context.Team.Id;
        var result = await Discards.Discard(Context.User, team, Context.Set.Id, pending.Basis);
        await Snackbar.Report(
            Context, result, "Edits discarded.", discarded => Discards.Undo(Context.User, team, discarded));
    }

    /// <summary>Sets share their questions, so an edit may have been made for another set.</summary>
    private async Task<bool> ConfirmForOtherSets(PendingUpdate pending)
    {
        var edited = pending.Edits.Select(edit => edit.QuestionId).OfType<string>().Where(OwnQuestions.IsOwn)
            .Select(Context.Labels.FindQuestion).OfType<Question>().ToList();
        var titles = (await Overviews.ListForTeam(Context.User, Context.Team.Id) ?? [])
            .Where(set => set.Id != Context.Set.Id && edited.Exists(set.Draft.MayAsk))
            .Select(set => $"“{set.Title}”")
            .ToList();
        if (titles.Count == 0)
        {
            return true;
        }

        var message = $"The edited questions are also in {Prose.FormatList(titles)}, where they'd change back, too.";
        return await Dialogs.ShowMessageBoxAsync("Discard the edits?", message, "Discard", "Keep them") == true;
    }

    private async Task AskForApproval()
    {
        await Sets.Publish(Context.User, Context.Team.Id, Context.Set.Id);
        await Context.Reload();
    }

    private async Task Approve()
    {
        if (_status.Pending?.Requested is not null)
        {
            await Update();
            return;
        }

        var outcome = await Reviews.ApplyStep(
            Context.User, Context.Team.Id, Context.Set.Id, _status.Review!.ContentHash, ReviewStep.Published, "");
        await Snackbar.Report(Context, outcome, "Approved.");
    }
}
