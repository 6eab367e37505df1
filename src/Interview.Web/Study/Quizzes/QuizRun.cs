using Interview.Data.Sessions;
using Interview.Practice;
using Interview.Web.Library.Answering;
using Interview.Web.Library.Answering.Parts;

namespace Interview.Web.Study.Quizzes;

/// <summary>
/// One page's state for a quiz session: the current item, selection, and save status. Durable state is in the database,
/// so a reload can discard this.
/// </summary>
public sealed partial class QuizRun(
    QuizSessions sessions, TypedAnswers typed, PracticeSessions practice, TimeProvider time, Guid user, Session session)
{
    private readonly DatabaseRetryPolicy _retries = new(time);
    private long _shownAt = time.GetTimestamp();

    /// <summary>The session as last read or changed here.</summary>
    public Session Session { get; private set; } = session;

    /// <summary>The index of the item that is shown.</summary>
    public int Index { get; private set; } = session.Position;

    /// <summary>The current item's selected or typed answer, in the page's format. It may be unsaved.</summary>
    public string Draft { get; private set; } = GetDraft(session.Mode, session.Items[session.Position]);

    /// <summary>How sure the learner is of the draft, or null.</summary>
    public Confidence? Confidence { get; private set; } = session.Items[session.Position].Answer?.Confidence;

    /// <summary>The status message for the last action, if any.</summary>
    public QuizNotice? Notice
    {
        get => _retries.IsSlow ? QuizNotice.NotYetSaved : field;
        private set;
    } = GetNotice(session.Mode, session.Items[session.Position]);

    /// <summary>Called when the database is slow enough that the page should show a notice.</summary>
    public Action? Slowed
    {
        get => _retries.Slowed;
        set => _retries.Slowed = value;
    }

    /// <summary>The number of answer changes that have been received and processed.</summary>
    public int AcknowledgedChanges { get; private set; }

    /// <summary>Whether the list of all questions is open. The session is ended from there.</summary>
    public bool IsOverviewOpen { get; set; }

    public SessionItem Item => Session.Items[Index];

    public bool IsExam => Session.Mode == QuizMode.Exam;

    public bool IsFinished => Session.FinishedAt is not null;

    /// <summary>Whether the session now belongs to another user, as when an attempt moves to another device.</summary>
    public bool IsGone { get; private set; }

    public bool IsLast => Index == Length + Session.RetryCount - 1;

    /// <summary>How many questions there will be; practice may end sooner, when nothing is left to ask.</summary>
    public int Length => Session.Length;

    /// <summary>How many questions are answered; one whose answer was shown counts as answered wrong.</summary>
    public int Answered => Session.Answered;

    /// <summary>Whether the right answer is shown: in practice, once no more tries are taken.</summary>
    public bool IsRevealed => Card.IsRevealed;

    public QuestionCardState Card => new(Item, IsExam, _isComparing) { Learner = user };

    private AnswerTry Try => new(Card, Draft, CheckedPoints);

    /// <summary>Why the draft can't be saved, or null.</summary>
    private QuizNotice? MissingAnswerNotice => QuizNotice.FindMissingAnswer(Card, Draft);

    /// <summary>Sets an item's selected or typed answer. An exam saves it immediately.</summary>
    internal Task SetDraft(int index, string draft) => EnqueueAnswer(index, async () =>
    {
        // In an exam, typed text arrives through autosave instead.
        if (!IsTypingExam)
        {
            Draft = draft;
        }

        await SaveExamAnswer();
    });

    /// <summary>Leaves an exam's item unanswered again.</summary>
    internal Task ClearAnswer(int index) => EnqueueAnswer(index, DeleteAnswer);

    /// <summary>Checks or unchecks one of several checkboxes.</summary>
    internal Task ToggleOption(int index, int position) => EnqueueAnswer(index, async () =>
    {
        Draft = OptionPositions.Toggle(Draft, position);
        await SaveExamAnswer();
    });

    /// <summary>Sets the value of one of several inputs.</summary>
    internal Task SetAnswerPart(int index, AnswerPart part) => EnqueueAnswer(index, async () =>
    {
        if (!IsTypingExam)
        {
            Draft = AnswerParts.WithPart(Item.Question, Draft, part);
        }

        await SaveExamAnswer();
    });

    /// <summary>Sets the learner's confidence. An exam saves it with the answer.</summary>
    internal Task SetConfidence(int index, Confidence confidence) => EnqueueAnswer(index, async () =>
    {
        Confidence = confidence;
        if (IsTypingExam)
        {
            await SaveConfidenceAndTime();
        }
        else
        {
            await SaveExamAnswer();
        }
    });

    /// <summary>
    /// Handles the primary button: checks a practice answer, or moves to the next item. After the last item, practice
    /// finishes and an exam opens its overview.
    /// </summary>
    /// <param name="selection">The options that are selected in the browser.</param>
    internal Task Proceed(int index, bool revealed, string? selection = null) => Enqueue(index, async () =>
    {
        // The button has changed its meaning since this click, as after the first half of a double click.
        if (revealed != IsRevealed)
        {
            return;
        }

        if (Card.CanCheck)
        {
            await CheckAnswer(selection);
            return;
        }

        if (await WarnOfUnreadableText())
        {
            return;
        }

        var hasNext = await PrepareNextItem();
        if (hasNext)
        {
            await SavePositionAndShow(Index + 1);
        }
        else if (IsExam)
        {
            IsOverviewOpen = true;
        }
        else
        {
            await EndSession();
        }
    });

    /// <summary>Shows another item, and remembers it for the next visit.</summary>
    internal Task GoTo(int index) => Enqueue(() => SavePositionAndShow(index));

    /// <summary>Marks the item to come back to, or unmarks it.</summary>
    internal Task ToggleFlag(int index) => Enqueue(index, async () =>
    {
        var flagged = !Item.IsFlagged;
        var result = await _retries.Run(() => sessions.Flag(user, Session.Id, Index, flagged));
        if (result is Done)
        {
            Replace(Item with { IsFlagged = flagged });
        }
        else
        {
            await ReloadAndShow();
        }
    });

    /// <summary>Ends the session.</summary>
    internal Task Finish() => Enqueue(EndSession);

    /// <summary>Reloads the session, which may have expired or advanced in another tab.</summary>
    internal Task Reload() => Enqueue(ReloadAndShow);

    /// <summary>Ends the session at its deadline, unless that has moved.</summary>
    internal Task FinishIfExpired() => Enqueue(async () =>
    {
        await LoadSession();
        if (IsFinished)
        {
            await EndSession();
        }
    });

    /// <summary>Applies a deadline that was moved after the session was loaded.</summary>
    internal void ExtendDeadline(DateTimeOffset? deadline)
    {
        if (deadline > Session.Deadline)
        {
            Session = Session with { Deadline = deadline };
        }
    }

    private async Task SavePositionAndShow(int index)
    {
        // Save the position first, so that after a server crash the learner returns to the item on screen.
        var result = await _retries.Run(() => sessions.MoveTo(user, Session.Id, index));
        if (result is Done)
        {
            Show(index);
        }
        else
        {
            await ReloadAndShow();
        }
    }

    private async Task EndSession()
    {
        await _retries.Run(() => sessions.Finish(user, Session.Id));
        await ReloadAndShow();
    }

    private async Task ReloadAndShow()
    {
        await LoadSession();
        Show(Index);
    }

    private async Task LoadSession()
    {
        var found = await _retries.Run(() => sessions.Find(user, Session.Id));
        IsGone = found is null;
        if (found is not null)
        {
            Session = found;
        }
    }

    private async Task SaveExamAnswer()
    {
        if (IsTypingExam)
        {
            return;
        }

        if (!IsExam)
        {
            Notice = null;
            AcknowledgedChanges++;
            return;
        }

        Notice = MissingAnswerNotice;
        var isProcessed = true;
        if (Notice is null)
        {
            isProcessed = await Save() is RecordedAnswer or AnswerRefusal;
        }
        else if (Item.Answer is not null)
        {
            await DeleteAnswer();
            isProcessed = Item.Answer is null;
        }

        // Without this acknowledgment, the browser keeps the answer and reports it as unsaved.
        if (isProcessed)
        {
            AcknowledgedChanges++;
        }
    }

    private async Task DeleteAnswer()
    {
        await _retries.Run(() => sessions.ClearAnswer(user, Session.Id, Index));
        await ReloadAndShow();
        Notice = Item.Answer is null ? QuizNotice.Cleared : null;
    }

    private async Task<Result<RecordedAnswer>> Save()
    {
        Item.Question.Prepare();
        var tryNumber = (Item.Answer?.Try ?? 0) + 1;
        var confidence = Session.AsksConfidence ? Confidence : null;
        var submission = new Submission(user, Session.Id, Index, tryNumber, Try.Submission, confidence)
        {
            Took = time.GetElapsedTime(_shownAt),
            ReceivedAt = _receivedAt,
        };
        var result = await _retries.Run(() => sessions.Answer(submission));
        switch (result)
        {
            case RecordedAnswer saved:
                ApplyAnswer(saved);
                break;
            case AnswerRefusal.AnsweredElsewhere refusal:
                await ReloadAndShow();
                Notice = QuizNotice.CreateWarning(refusal.Message);
                break;
            case AnswerRefusal refusal:
                Notice = QuizNotice.CreateWarning(refusal.Message);
                break;
            default:
                await ReloadAndShow();
                break;
        }

        return result;
    }

    private void ApplyAnswer(RecordedAnswer saved)
    {
        if (IsExam)
        {
            Replace(Item with { Answer = saved.Answer });
            Notice = QuizNotice.Saved;
        }
        else
        {
            Replace(Item.WithAnswer(saved.Answer, saved.IsSettled));
            Notice = null;
        }
    }

    private void Show(int index)
    {
        Index = index;
        _shownAt = time.GetTimestamp();
        Draft = GetDraft(Session.Mode, Item);
        DraftNumber = Item.Draft?.Number ?? 0;
        CheckedPoints = Card.CheckedPoints;
        _isComparing = false;
        Confidence = Item.Answer?.Confidence;
        Notice = GetNotice(Session.Mode, Item);
        IsOverviewOpen = false;
    }

    private void Replace(SessionItem item) =>
        Session = Session with { Items = Session.Items.SetItem(item.Index, item) };

    private static QuizNotice? GetNotice(QuizMode mode, SessionItem item) =>
        mode == QuizMode.Exam ? QuizNotice.FindUnreadableText(item) : null;

    private static string GetDraft(QuizMode mode, SessionItem item)
    {
        if (!item.IsSettled && item.Draft is { } draft)
        {
            return draft.Text;
        }

        return new QuestionCardState(item, mode == QuizMode.Exam).InputValue;
    }
}
