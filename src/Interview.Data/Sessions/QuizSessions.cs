using Interview.Data.Code;
using Interview.Data.Model;
using Interview.Data.Outages;
using Interview.Data.Teams.Assessing;
using Interview.Data.Writing;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>
/// Starts sessions, takes answers and gives back what is stored. Every rule (whose session, answered once, time
/// left) is checked here, in the transaction that writes: a client can send anything at any time.
/// </summary>
public sealed class QuizSessions
{
    private readonly ITransactionRunner _transactions;
    private readonly SessionStarter _starter;
    private readonly SessionReader _reader;
    private readonly HistoryReader _history;
    private readonly AnswerRecorder _recorder;
    private readonly SessionCode _code;
    private readonly SiteHeartbeat _heartbeat;
    private readonly TimeProvider _time;

    internal QuizSessions(
        ITransactionRunner transactions,
        IDbContextFactory<InterviewDb> contexts,
        IQuestionSource bank,
        SessionCode code,
        SiteHeartbeat heartbeat,
        TimeProvider time)
    {
        var questions = new QuestionSnapshots(bank);
        _transactions = transactions;
        _starter = new SessionStarter(transactions, questions, time);
        _reader = new SessionReader(contexts, questions, time);
        _history = new HistoryReader(contexts, time);
        _recorder = new AnswerRecorder(transactions, questions, heartbeat, time);
        _code = code;
        _heartbeat = heartbeat;
        _time = time;
    }

    /// <summary>Starts a session and freezes its questions, seeds and clock.</summary>
    public Task<Guid> Start(
        Guid user, Quiz quiz, QuizMode mode, bool asksCertainty, CancellationToken cancel = default) =>
        _starter.Start(user, quiz, mode, asksCertainty, cancel);

    /// <summary>Starts a session of the questions that were wrong or not answered; null if there is none, the session
    /// still runs or is not this learner's.</summary>
    public Task<Guid?> StartWrongOnes(Guid user, Guid session, CancellationToken cancel = default) =>
        _starter.StartRetry(user, session, cancel);

    /// <summary>A session of this learner, or null.</summary>
    public async Task<Session?> Find(Guid user, Guid session, CancellationToken cancel = default)
    {
        var found = await _reader.Find(user, session, cancel);
        if (found?.FinishedAt is null || found.FinishedAt != found.Deadline)
        {
            return found;
        }

        await _heartbeat.ConfirmDeadline(session, cancel);
        return await _reader.Find(user, session, cancel);
    }

    /// <summary>The newest running session of this learner for a quiz, or null.</summary>
    public Task<Guid?> FindRunning(Guid user, string quiz, CancellationToken cancel = default) =>
        _reader.FindRunning(user, quiz, cancel);

    /// <summary>The session that this learner answered or started last and that still takes answers, or null.</summary>
    public Task<HistoryEntry?> LatestRunning(Guid user, CancellationToken cancel = default) =>
        _history.FindLatestRunning(user, cancel);

    /// <summary>Commits an answer, then says so.</summary>
    /// <param name="submission">What was submitted, unchecked.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <exception cref="DatabaseUnavailableException">Nothing is saved; the same may be sent again.</exception>
    public Task<AnswerResult> Answer(Submission submission, CancellationToken cancel = default) =>
        _recorder.Record(submission, cancel);

    /// <summary>Remembers at which item the learner is; false where that cannot be.</summary>
    public Task<bool> MoveTo(Guid user, Guid session, int index, CancellationToken cancel = default) =>
        _transactions.Run(db => MoveTo(db, user, session, index), cancel);

    /// <summary>Marks an item to come back to, or unmarks it; false where that cannot be.</summary>
    public Task<bool> Flag(Guid user, Guid session, int index, bool flagged, CancellationToken cancel = default) =>
        _transactions.Run(db => Flag(db, user, session, index, flagged), cancel);

    /// <summary>Ends a session; what is not answered counts 0. True also where it has ended before, so that it may be
    /// said twice; false where this learner has no such session.</summary>
    public async Task<bool> Finish(Guid user, Guid session, CancellationToken cancel = default)
    {
        await _heartbeat.ConfirmDeadline(session, cancel);
        var (isFound, hasCode) = await _transactions.Run(db => Finish(db, user, session), cancel);
        if (hasCode && await _code.Judge(session, cancel))
        {
            await _transactions.Run(db => AttemptCompletion.TryPublish(db, session, _time.GetNow()), cancel);
        }

        return isFound;
    }

    /// <summary>A page of the learner's runs.</summary>
    /// <param name="user">Whose runs.</param>
    /// <param name="filter">Which of them, and in which order.</param>
    /// <param name="page">The page, from 1.</param>
    /// <param name="size">Runs a page, from 1 to 100.</param>
    public Task<HistoryPage> History(
        Guid user, HistoryFilter filter, int page, int size, CancellationToken cancel = default) =>
        _history.LoadPage(user, filter, page, size, cancel);

    /// <summary>The quizzes that the learner has runs of, by slug, each with the title of its newest run.</summary>
    /// <param name="user">Whose runs.</param>
    public Task<IReadOnlyDictionary<string, string>> QuizzesTaken(Guid user, CancellationToken cancel = default) =>
        _history.ListQuizzesTaken(user, cancel);

    private async Task<bool> MoveTo(InterviewDb db, Guid user, Guid session, int index) =>
        await db.Sessions
            .WhereRunning(user, _time.GetNow())
            .Where(row => row.Id == session
                && db.SessionItems.Any(item => item.SessionId == session && item.Place == index))
            .ExecuteUpdateAsync(row => row.SetProperty(it => it.Position, index)) == 1;

    private async Task<bool> Flag(InterviewDb db, Guid user, Guid session, int index, bool flagged)
    {
        var running = db.Sessions.WhereRunning(user, _time.GetNow());
        return await db.SessionItems
            .Where(item => item.SessionId == session
                && item.Place == index
                && running.Any(row => row.Id == session))
            .ExecuteUpdateAsync(item => item.SetProperty(it => it.IsFlagged, flagged)) == 1;
    }

    private async Task<(bool IsFound, bool HasCode)> Finish(InterviewDb db, Guid user, Guid session)
    {
        var now = _time.GetNow();
        var ended = await db.Sessions
            .WhereRunning(user, now - TypedAnswers.Grace)
            .Where(row => row.Id == session)
            .ExecuteUpdateAsync(rows => rows
                .SetProperty(it => it.FinishedAt, it => it.Deadline < now ? it.Deadline : now));
        if (ended == 1)
        {
            return (true, !await AttemptCompletion.TryPublish(db, session, now));
        }

        return (await db.Sessions.AnyAsync(row => row.Id == session && row.UserId == user), false);
    }
}
