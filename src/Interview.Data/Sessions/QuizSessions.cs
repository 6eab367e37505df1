using System.Collections.Immutable;
using Interview.Data.Code;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Interview.Data.Outages;
using Interview.Data.Writing;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>
/// Starts, reads, and records answers for quiz sessions. Clients are untrusted, so every rule (ownership, duplicate
/// answers, time limits) is checked in the transaction that writes.
/// </summary>
public sealed class QuizSessions(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    QuestionSnapshots questions,
    SessionCode code,
    SiteHeartbeat heartbeat,
    SaveMonitor saves,
    TimeProvider time)
{
    private readonly SessionStarter _starter = new(transactions, time);
    private readonly SessionReader _reader = new(contexts, questions, time);
    private readonly AnswerRecorder _recorder = new(transactions, questions, heartbeat, time);

    /// <summary>Starts a session that replaces the quiz's running one, and freezes its questions and clock.</summary>
    public Task<Guid> Start(
        Guid user, Quiz quiz, QuizMode mode, bool asksConfidence, CancellationToken cancel = default) =>
        _starter.Start(user, quiz, mode, asksConfidence, cancel);

    /// <summary>Returns a learner's session, or null if they have no session with that ID.</summary>
    public async Task<Session?> Find(Guid user, Guid session, CancellationToken cancel = default)
    {
        var found = await _reader.Find(user, session, cancel);
        if (found?.FinishedAt is null || found.FinishedAt != found.Deadline)
        {
            return found;
        }

        // The session ended at its deadline, which may still be extended for an outage.
        await heartbeat.ConfirmDeadline(session, cancel);
        return await _reader.Find(user, session, cancel);
    }

    /// <summary>Returns the ID of a learner's latest running session for a quiz, or null if there's none.</summary>
    public Task<Guid?> FindRunning(Guid user, string quiz, CancellationToken cancel = default) =>
        _reader.FindRunning(user, quiz, cancel);

    /// <summary>
    /// Lists all of a learner's running quizzes and exams. Of their practice, it lists the latest that they set up, and
    /// the latest on a list of questions.
    /// </summary>
    /// <returns>The timed sessions by deadline, and then the others, most recently answered or started first.</returns>
    public Task<ImmutableArray<Session>> ListRunning(Guid user, CancellationToken cancel = default) =>
        _reader.ListRunning(user, cancel);

    /// <summary>Validates and commits an answer.</summary>
    /// <param name="submission">The unvalidated submission.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <exception cref="DatabaseUnavailableException">Nothing was saved; it's safe to retry.</exception>
    public Task<Result<RecordedAnswer>> Answer(Submission submission, CancellationToken cancel = default)
    {
        // Record the arrival time before the answer waits in the session's write queue.
        var received = submission with { ReceivedAt = submission.ReceivedAt ?? time.GetNow() };
        return saves.Run(submission.Session, SaveKind.Answer, () => _recorder.Record(received, cancel));
    }

    /// <summary>Saves the learner's position in a running session.</summary>
    public Task<Result<Done>> MoveTo(Guid user, Guid session, int index, CancellationToken cancel = default) =>
        SaveProgress(session, db => MoveTo(db, user, session, index), cancel);

    /// <summary>Flags or unflags an item of a running session for review.</summary>
    public Task<Result<Done>> Flag(
        Guid user, Guid session, int index, bool flagged, CancellationToken cancel = default) =>
        SaveProgress(session, db => Flag(db, user, session, index, flagged), cancel);

    /// <summary>Deletes an item's answer in a running exam.</summary>
    public Task<Result<Done>> ClearAnswer(Guid user, Guid session, int index, CancellationToken cancel = default) =>
        SaveProgress(session, db => ClearAnswer(db, user, session, index), cancel);

    /// <summary>Ends a session, scoring unanswered questions as 0. The call is idempotent.</summary>
    public async Task<Result<Done>> Finish(Guid user, Guid session, CancellationToken cancel = default)
    {
        await heartbeat.ConfirmDeadline(session, cancel);
        var (result, hasCode) = await transactions.Run(db => Finish(db, user, session), cancel);
        if (!hasCode)
        {
            return result;
        }

        // If the judge is busy, a background service publishes the result later.
        if (await code.TryJudge(session, cancel))
        {
            await transactions.Run(db => AttemptCompletion.TryPublish(db, session, time.GetNow()), cancel);
        }

        return result;
    }

    private Task<T> SaveProgress<T>(Guid session, Func<InterviewDb, Task<T>> context, CancellationToken cancel) =>
        saves.Run(session, SaveKind.Progress, () => transactions.Run(context, cancel));

    private async Task<Result<Done>> MoveTo(InterviewDb db, Guid user, Guid session, int index)
    {
        // Raw SQL, because every "Next" runs this, and ExecuteUpdate can't be compiled ahead.
        var updated = await db.Database.ExecuteSqlAsync(
            $"""
            UPDATE sessions SET position = {index}
            WHERE id = {session} AND user_id = {user} AND finished_at IS NULL
                AND (deadline IS NULL OR deadline > {db.ToColumnValue(time.GetNow())})
                AND EXISTS (SELECT 1 FROM session_items WHERE session_id = {session} AND place = {index})
            """);
        if (updated == 1)
        {
            db.MarkLearnerChanged(user);
            return new Done();
        }

        return await db.ExplainRefusal(user, session, time.GetNow());
    }

    private async Task<Result<Done>> Flag(InterviewDb db, Guid user, Guid session, int index, bool flagged)
    {
        var running = db.Sessions.WhereRunning(user, time.GetNow());
        var updated = await db.SessionItems
            .Where(item => item.SessionId == session
                && item.Index == index
                && running.Any(row => row.Id == session))
            .ExecuteUpdateAsync(items => items.SetProperty(item => item.IsFlagged, flagged));
        if (updated == 1)
        {
            db.MarkLearnerChanged(user);
            return new Done();
        }

        return await db.ExplainRefusal(user, session, time.GetNow());
    }

    private async Task<Result<Done>> ClearAnswer(InterviewDb db, Guid user, Guid session, int index)
    {
        await db.LockSession(session);
        var now = time.GetNow();
        var running = await db.Sessions.WhereRunning(user, now).SingleOrDefaultAsync(row => row.Id == session);
        if (running is null)
        {
            return await db.ExplainRefusal(user, session, now);
        }

        if (running.Mode != QuizMode.Exam)
        {
            return new SessionRefusal.WrongMode();
        }

        await db.Attempts.Where(row => row.SessionId == session && row.Index == index).ExecuteDeleteAsync();
        db.MarkLearnerChanged(user);
        return new Done();
    }

    private async Task<(Result<Done> Result, bool HasCode)> Finish(InterviewDb db, Guid user, Guid session)
    {
        var now = time.GetNow();
        var ended = await db.Sessions
            .WhereRunning(user, now - TypedAnswers.Grace)
            .Where(row => row.Id == session)
            .ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.FinishedAt, row => row.Deadline < now ? row.Deadline : now));
        if (ended == 1)
        {
            db.MarkLearnerChanged(user);
            var isPublished = await AttemptCompletion.TryPublish(db, session, now);
            return (new Done(), HasCode: !isPublished);
        }

        var exists = await db.Sessions.AnyAsync(row => row.Id == session && row.UserId == user);
        Result<Done> result = exists ? new Done() : new Refusal.NotFound();
        return (result, HasCode: false);
    }
}
