using Interview.Data;
using Interview.Data.Sessions;
using Interview.Web.Library.Answering;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Practice;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.JSInterop;

namespace Interview.Web.Study.Quizzes;

/// <summary>The interactive quiz. Focus, scrolling, and tabs are left to question-screen.js.</summary>
public sealed partial class QuizRunner : IHandleEvent, IDisposable
{
    private const string RetryReason = "You missed this one earlier. It won't change your score.";

    [Parameter, EditorRequired] public required Guid SessionId { get; set; }

    /// <summary>The session's owner, or null for the current visitor.</summary>
    [Parameter] public Guid? Owner { get; set; }

    /// <summary>The page to load once the session has ended or moved; null for the result of a quiz.</summary>
    [Parameter] public string? Next { get; set; }

    /// <summary>The messages to show above the question.</summary>
    [Parameter] public RenderFragment<QuizRun>? Notices { get; set; }

    [CascadingParameter] private Task<AuthenticationState> Authentication { get; set; } = null!;
    [Inject] private QuizSessions Sessions { get; set; } = null!;
    [Inject] private TypedAnswers Typed { get; set; } = null!;
    [Inject] private IJSRuntime Script { get; set; } = null!;
    [Inject] private QuestionPicker Picker { get; set; } = null!;
    [Inject] private PracticeSessions Practice { get; set; } = null!;
    [Inject] private NavigationManager Navigation { get; set; } = null!;
    [Inject] private TimeProvider Time { get; set; } = null!;

    private QuizRun? _run;
    private ITimer? _deadlineTimer;
    private DateTimeOffset? _scheduledDeadline;

    private bool AcceptsAnswer => _run is { IsRevealed: false, IsFinished: false };

    private bool IsLocked => !RendererInfo.IsInteractive || !AcceptsAnswer;

    private bool CanChangePracticeAnswer => _run is { IsExam: false } && !IsLocked;

    private bool SavesEachSelection => _run is { IsExam: true, IsTyping: false };

    private TimeSpan? TimeLeft => _run?.Session.Deadline - Time.GetUtcNow();

    private int? SecondsLeft => TimeLeft is { } left ? (int)Math.Max(0, Math.Ceiling(left.TotalSeconds)) : null;

    private string NextText => _run switch
    {
        { IsLast: true, IsExam: true } => "Review and submit",
        { IsLast: true } => "See results",
        _ => "Next",
    };

    /// <summary>An assessment has no way out, because its candidate has nowhere else to go.</summary>
    /// <summary>A team names the sections of a test only if it has several.</summary>
    private bool ShowsSectionTitle =>
        Owner is null || _run!.Session.Items.Any(item => item.Section != _run.Item.Section);

    private string? CloseUrl => Owner is null ? SessionLinks.GetOrigin(_run!.Session).Url : null;

    /// <summary>A selection in practice sends no event, unless it has a warning to dismiss.</summary>
    private EventCallback DismissWarning => _run is { Notice.IsWarning: true, Card.IsSelectedInBrowser: true }
        ? EventCallback.Factory.Create(this, _run.DismissNotice)
        : default;

    /// <summary>Only an exam's drafts are answers. Practice would get this event for every selection.</summary>
    private EventCallback SyncTypedAnswer =>
        _run!.IsExam ? EventCallback.Factory.Create(this, _run.SyncTypedAnswer) : default;

    /// <summary>Applies a deadline that was moved after the session was loaded.</summary>
    public void ExtendDeadline(DateTimeOffset? deadline) => _run?.ExtendDeadline(deadline);

    protected override async Task OnInitializedAsync()
    {
        var learner = Owner ?? await Authentication.GetVisitorId();
        if (learner is not { } user)
        {
            return;
        }

        var session = await Sessions.Find(user, SessionId);
        if (session is null)
        {
            return;
        }

        _run = new QuizRun(Sessions, Typed, Practice, Time, user, session)
        {
            Slowed = StateHasChanged,
            AskNext = current => Picker.AskNext(user, current),
        };
        await _run.CountLateText();
    }

    protected override void OnAfterRender(bool firstRender)
    {
        if (_run is null)
        {
            return;
        }

        ScheduleDeadline();
        if (_run.Notice == QuizNotice.NotYetSaved)
        {
            // The time may be up, but the end isn't stored yet.
            return;
        }

        if (Next is not null && (_run.IsFinished || _run.IsGone))
        {
            Navigation.NavigateTo(Next, forceLoad: true);
        }
        else if (_run.IsFinished)
        {
            Navigation.NavigateTo(SessionLinks.GetResultUrl(_run.Session.Quiz, SessionId));
        }
    }

    /// <summary>Renders once for each event. Blazor would also render when its handler first awaits.</summary>
    async Task IHandleEvent.HandleEventAsync(EventCallbackWorkItem item, object? arg)
    {
        await item.InvokeAsync(arg);
        StateHasChanged();
    }

    private void OpenOverview() => _run!.IsOverviewOpen = true;

    private EventCallback CreateSubmitHandler(QuestionCardState card)
    {
        if (card.IsSelectedInBrowser)
        {
            return default;
        }

        return EventCallback.Factory.Create(this, () => _run!.Proceed(card.Item.Index, card.IsRevealed));
    }

    private EventCallback<AnswerSubmitEventArgs> CreateSelectionHandler(QuestionCardState card)
    {
        if (!card.IsSelectedInBrowser)
        {
            return default;
        }

        return EventCallback.Factory.Create<AnswerSubmitEventArgs>(
            this, submit => _run!.Proceed(card.Item.Index, revealed: false, submit.Selection));
    }

    /// <summary>Only an exam's answer can be cleared, so practice gets no handler.</summary>
    private EventCallback CreateClearHandler(int index) =>
        _run!.IsExam ? EventCallback.Factory.Create(this, () => _run.ClearAnswer(index)) : default;

    private void ScheduleDeadline()
    {
        var deadline = _run!.Session.Deadline;
        if (deadline == _scheduledDeadline || TimeLeft is not { } left)
        {
            return;
        }

        _scheduledDeadline = deadline;
        _deadlineTimer?.Dispose();

        // Fire one second after the deadline, so that the session is certain to load as finished.
        var untilDeadline = left > TimeSpan.Zero ? left : TimeSpan.Zero;
        var wait = untilDeadline + TimeSpan.FromSeconds(1);
        _deadlineTimer = Time.CreateTimer(_ => _ = InvokeAsync(HandleDeadline), null, wait, Timeout.InfiniteTimeSpan);
    }

    private async Task HandleDeadline()
    {
        try
        {
            // Once the browser has saved its last drafts, the result can be shown without waiting.
            if (await AreDraftsSaved())
            {
                await _run!.FinishIfExpired();
            }
            else
            {
                await _run!.Reload();
            }

            StateHasChanged();
        }
        catch (Exception error) when (DatabaseUnavailableException.IsCauseOf(error))
        {
            // The outage outlasted the retries. A page that fails reloads itself once the site is back.
            await DispatchExceptionAsync(error);
        }
    }

    private async Task<bool> AreDraftsSaved()
    {
        try
        {
            return await Script.InvokeAsync<bool>(
                "drafts.lock", TypedAnswers.Grace, DraftEndpoints.GetAnswerUrlPrefix(SessionId));
        }
        catch (Exception reason) when (reason is JSException or JSDisconnectedException or OperationCanceledException)
        {
            return false;
        }
    }

    public void Dispose() => _deadlineTimer?.Dispose();
}
