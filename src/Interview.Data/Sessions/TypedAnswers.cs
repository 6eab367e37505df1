using Interview.Data.Drafts;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Model;
using Interview.Data.Outages;
using Interview.Data.Writing;
using Interview.Practice;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Open;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>
/// Autosaves typed answers. In an exam, the current text is always the answer, so nothing needs submitting when time
/// runs out. In practice, it's a draft until the learner checks it.
/// </summary>
public sealed class TypedAnswers(
    ITransactionRunner transactions,
    IQuestionSource bank,
    SiteHeartbeat heartbeat,
    SaveMonitor saves,
    TimeProvider time)
{
    /// <summary>The maximum length of a typed answer's draft, in characters.</summary>
    public const int MaxTextLength = 2 * OpenQuestion.MaxLength;

    /// <summary>The maximum length of a typed number with its unit, in characters.</summary>
    public const int MaxNumberLength = NumericKind.MaxLength;

    private readonly QuestionSnapshots _questions = new(bank);

    /// <summary>
    /// The grace period after the deadline, needed because the page sends its text when its timer hits zero.
    /// </summary>
    public static TimeSpan Grace { get; } = TimeSpan.FromSeconds(15);

    /// <summary>Determines whether a question is answered by typing instead of by choosing.</summary>
    public static bool IsTyped(Question question) => QuestionKinds.Get(question).GetTypedInput(question) is not null;

    /// <summary>
    /// Saves an item's draft, unless it has changed since the client read it. Late text is stored separately from the
    /// answer, and counts only if it's saved again in time.
    /// </summary>
    /// <remarks>Call it through <see cref="SaveMonitor"/>, together with any check that needs the database.</remarks>
    /// <param name="browser">
    /// The session's owner, or the learner ID of the browser running a candidate's attempt.
    /// </param>
    /// <param name="index">The item's index.</param>
    /// <param name="draft">The new text, with the version number of the draft it replaces.</param>
    /// <param name="submission">Converts draft text to the submission that the question parses.</param>
    /// <param name="receivedAt">When the text first reached a node. Null means now.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The current draft.</returns>
    public async Task<Result<Draft>> Write(
        Guid browser,
        Guid session,
        int index,
        Draft draft,
        Func<Question, string, string> submission,
        DateTimeOffset? receivedAt = null,
        CancellationToken cancel = default)
    {
        var arrival = receivedAt ?? time.GetNow();
        await heartbeat.ConfirmDeadline(session, cancel);
        return await transactions.Run<Result<Draft>>(async db =>
        {
            if (draft.Text.Length > MaxTextLength)
            {
                return new SessionRefusal.TextTooLong();
            }

            var asked = await Find(db, browser, session, index);
            if (asked is null)
            {
                return new Refusal.NotFound();
            }

            // In an exam, saving text that's too long would replace the last answer with one that can't count.
            if (IsTooLong(asked.Question, draft.Text))
            {
                return new SessionRefusal.TextTooLong();
            }

            return await SaveDraft(db, asked, draft, submission, arrival);
        }, cancel);
    }

    /// <summary>Adds confidence and time spent to a typed exam answer.</summary>
    /// <param name="index">The item's index.</param>
    /// <param name="confidence">The learner's confidence, if given.</param>
    /// <param name="took">The additional time spent on the question.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> Annotate(
        Guid user,
        Guid session,
        int index,
        Confidence? confidence,
        TimeSpan took,
        CancellationToken cancel = default) =>
        saves.Run(session, SaveKind.Progress, () => transactions.Run<Result<Done>>(async db =>
        {
            if (await Find(db, user, session, index) is not var (row, item, _))
            {
                return new Refusal.NotFound();
            }

            if (row.Mode != QuizMode.Exam)
            {
                return new SessionRefusal.WrongMode();
            }

            if (!row.AcceptsText(time.GetNow()))
            {
                return new SessionRefusal.Closed();
            }

            var last = await DeleteAttempts(db, item);
            if (last is null)
            {
                return new SessionRefusal.NotAnswered();
            }

            var latestConfidence = confidence ?? last.Row.Confidence;
            await AttemptLog.Add(db, last.Row with
            {
                Confidence = row.AsksConfidence ? latestConfidence : null,
                TookMs = (int)(last.Took + took).TotalMilliseconds,
            });
            return new Done();
        }, cancel));

    private static bool IsTooLong(Question question, string text) =>
        QuestionKinds.Get(question).GetTypedInput(question)?.IsTooLong(text) == true;

    /// <summary>
    /// Saves text as the answer. Invalid text leaves the item unanswered, because the previous text was only partly
    /// typed. Code that passed a test still counts.
    /// </summary>
    private static async Task SaveAnswer(
        InterviewDb db, SessionRow session, SessionItemRow item, Question question, string text, DateTimeOffset now)
    {
        var last = await DeleteAttempts(db, item);
        var response = question.Read(text).Response ?? item.PassingCode;
        if (response is not null)
        {
            var submission = new Submission(session.UserId, session.Id, item.Index, Try: 1, text, last?.Row.Confidence)
            {
                Took = last?.Took,
            };
            var attempt = AnswerRecorder.CreateGradedAttempt(submission, session, item, question, response, now);
            await AttemptLog.Add(db, attempt);
        }
    }

    /// <summary>Deletes an item's attempts, because a row for every pause in typing would be useless.</summary>
    private static async Task<PreviousAttempt?> DeleteAttempts(InterviewDb db, SessionItemRow item)
    {
        var rows = db.Attempts.Where(row => row.SessionId == item.SessionId && row.Index == item.Index);
        var tries = await rows.OrderBy(row => row.Try).ToListAsync();
        if (tries.Count == 0)
        {
            return null;
        }

        await rows.ExecuteDeleteAsync();
        var took = TimeSpan.FromMilliseconds(tries.Sum(row => (long)(row.TookMs ?? 0)));
        return new PreviousAttempt(tries[^1], took);
    }

    private async Task<Draft> SaveDraft(
        InterviewDb db, AskedItem asked, Draft draft, Func<Question, string, string> submission, DateTimeOffset arrival)
    {
        var (session, item, question) = asked;
        var now = time.GetNow();

        // The grace period ends once the page has finished the session, because the score is visible from then on.
        var receivedAt = session.FinishedAt is null ? arrival - Grace : arrival;
        var isInTime = session.AcceptsAnswer(receivedAt, now);
        var isSameText = item.Draft == draft.Text;
        var isNoLongerLate = isInTime && item.DraftLateSeconds is not null;
        var isBasedOnLatest = item.DraftNumber == draft.Number;
        var needsSaving = isSameText ? isNoLongerLate : isBasedOnLatest;
        if (item.Draft is not null && !needsSaving)
        {
            return new Draft(item.Draft, item.DraftNumber);
        }

        var number = isSameText ? item.DraftNumber : item.DraftNumber + 1;
        var lateSeconds = isInTime ? null : (int?)(now - session.EndedAt(now))!.Value.TotalSeconds;
        db.MarkLearnerChanged(session.UserId);
        await db.SessionItems.Where(row => row.SessionId == session.Id && row.Index == item.Index)
            .ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.Draft, draft.Text)
                .SetProperty(row => row.DraftNumber, number)
                .SetProperty(row => row.DraftLateSeconds, lateSeconds));
        if (session.Mode == QuizMode.Exam && isInTime)
        {
            await SaveAnswer(db, session, item, question, submission(question, draft.Text), now);
            await GradeStore.Discard(db, session.Id, item.Index);
            await AttemptCompletion.RepeatIfEnded(db, session, now);
        }

        return draft with { Number = number };
    }

    private async Task<AskedItem?> Find(InterviewDb db, Guid user, Guid session, int index)
    {
        await db.LockSession(session);
        var row = await db.Sessions.SingleOrDefaultAsync(sessionRow =>
            sessionRow.Id == session && (sessionRow.UserId == user
                || db.Candidates.Any(candidate => candidate.SessionId == session && candidate.BrowserId == user)));
        var item = await db.SessionItems.SingleOrDefaultAsync(
            itemRow => itemRow.SessionId == session && itemRow.Index == index);
        if (row is null || item is null)
        {
            return null;
        }

        var stored = await _questions.Load(db, item.QuestionId, item.ContentHash);
        var question = stored.Draw(unchecked((ulong)item.Seed));
        return IsTyped(question) ? new AskedItem(row, item, question) : null;
    }

    private sealed record AskedItem(SessionRow Session, SessionItemRow Item, Question Question);

    private sealed record PreviousAttempt(AttemptRow Row, TimeSpan Took);
}
