using System.Buffers.Binary;
using System.Security.Cryptography;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>
/// Runs adaptive practice sessions, which choose each question once the previous one is finished. Answering and
/// finishing go through <see cref="QuizSessions"/>, as for any session.
/// </summary>
public sealed class PracticeSessions(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>The quiz slug stored for practice sessions.</summary>
    public const string Slug = "practice";

    /// <summary>The maximum number of hints per question.</summary>
    public const int MaxHints = 2;

    private readonly ItemQueries _queries = new();

    /// <summary>Starts a session with its first question.</summary>
    /// <param name="asksConfidence">Whether the learner rates their confidence in each answer.</param>
    /// <param name="first">The first question.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Guid> Start(
        Guid user,
        PracticeOptions options,
        bool asksConfidence,
        ChosenQuestion first,
        CancellationToken cancel = default)
    {
        var now = time.GetNow();
        var session = new SessionRow
        {
            Id = Guid.CreateVersion7(now),
            UserId = user,
            Quiz = Slug,
            Title = options.Title,
            Mode = QuizMode.Practice,
            AsksConfidence = asksConfidence,
            StartedAt = now,
            Deadline = null,
            Wishes = options.ToJson(),
        };
        return transactions.Run(async db =>
        {
            db.MarkLearnerChanged(user);
            db.Sessions.Add(session);
            await Add(db, session.Id, index: 0, first);
            return session.Id;
        }, cancel);
    }

    /// <summary>Appends a question to a session.</summary>
    /// <param name="session">The session, as it was when the question was chosen.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> Ask(
        Guid user, Session session, ChosenQuestion next, CancellationToken cancel = default) =>
        transactions.Run<Result<Done>>(async db =>
        {
            await db.LockSession(session.Id);
            var index = session.Items.Length;
            var isLastItemOpen = session.Items is [.., { IsSettled: false, CanBeAnswered: true }];
            if (isLastItemOpen)
            {
                return new SessionRefusal.NotAnswered();
            }

            if (!HasRoom(session, next))
            {
                return new SessionRefusal.NoQuestionsLeft();
            }

            if (!await db.Sessions.WhereRunning(user, time.GetNow()).AnyAsync(row => row.Id == session.Id))
            {
                return await db.ExplainRefusal(user, session.Id, time.GetNow());
            }

            if (await db.SessionItems.AnyAsync(item => item.SessionId == session.Id && item.Index == index))
            {
                return new SessionRefusal.AlreadyAsked();
            }

            db.MarkLearnerChanged(user);
            await Add(db, session.Id, index, next);
            await db.Sessions.Where(row => row.Id == session.Id)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Position, index));
            return new Done();
        }, cancel);

    /// <summary>Records a hint.</summary>
    public Task<Result<Done>> RecordHint(Guid user, Guid session, int index, CancellationToken cancel = default) =>
        transactions.Run<Result<Done>>(async db =>
        {
            var updated = await QueryOpenItem(db, user, session, index)
                .Where(item => item.Hints < MaxHints)
                .ExecuteUpdateAsync(items => items.SetProperty(item => item.Hints, item => item.Hints + 1));
            if (updated == 1)
            {
                db.MarkLearnerChanged(user);
                return new Done();
            }

            if (await _queries.FindItem(db, user, session, index) is not var (row, asked))
            {
                return new Refusal.NotFound();
            }

            return FindHelpRefusal(row, asked, time.GetNow()) ?? new SessionRefusal.NoHintsLeft();
        }, cancel);

    /// <summary>Reveals the answer, which ends the item's tries, and returns an updated copy of the item.</summary>
    /// <remarks>Revealing without trying first counts as a wrong answer in the review schedule.</remarks>
    public Task<Result<RevealedItem>> Reveal(
        Guid user, Guid session, SessionItem item, CancellationToken cancel = default) =>
        transactions.Run(db => SaveShown(db, user, session, item), cancel);

    /// <summary>
    /// Returns the IDs of questions open in the learner's other sessions, to avoid duplicate reviews.
    /// </summary>
    public async Task<IReadOnlySet<string>> ListOpenElsewhere(
        Guid user, Guid session, CancellationToken cancel = default)
    {
        var hourAgo = time.GetNow().AddHours(-1);
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var unansweredItems = db.SessionItems.Where(
            item => !db.Attempts.Any(attempt => attempt.SessionId == item.SessionId && attempt.Index == item.Index));
        return await db.Sessions
            .WhereRunning(user, time.GetNow())
            .Where(other => other.Id != session && other.Quiz == Slug && other.StartedAt > hourAgo)
            .Join(
                unansweredItems,
                other => other.Id,
                item => item.SessionId,
                (_, item) => item.QuestionId)
            .ToHashSetAsync(StringComparer.Ordinal, cancel);
    }

    private static bool HasRoom(Session session, ChosenQuestion next)
    {
        if (next.Reason == ChosenQuestion.RetryReason)
        {
            return session.PendingRetries.Contains(next.Question.Id, StringComparer.Ordinal);
        }

        return session.Items.Length < session.Length;
    }

    private static async Task Add(InterviewDb db, Guid session, int index, ChosenQuestion chosen)
    {
        var question = chosen.Question;
        await QuestionSnapshots.Save(db, question);
        db.SessionItems.Add(new SessionItemRow
        {
            SessionId = session,
            Index = index,
            Section = chosen.Section.Slug,
            SectionTitle = chosen.Section.Title,
            QuestionId = question.Id,
            ContentHash = question.ContentHash,
            Seed = question.Family is null
                ? BinaryPrimitives.ReadInt64LittleEndian(RandomNumberGenerator.GetBytes(sizeof(long)))
                : unchecked((long)question.Seed),
            Reason = chosen.Reason,
        });
        await db.SaveChangesAsync();
    }

    /// <summary>Returns the reason why an item offers neither a hint nor its answer, if there is one.</summary>
    private static SessionRefusal? FindHelpRefusal(SessionRow session, SessionItemRow item, DateTimeOffset now)
    {
        if (session.Mode == QuizMode.Exam)
        {
            return new SessionRefusal.WrongMode();
        }

        if (item.IsShown)
        {
            return new SessionRefusal.AlreadyRevealed();
        }

        return session.EndedAt(now) is null ? null : new SessionRefusal.Closed();
    }

    private static AttemptRow CreateGiveUpAttempt(SessionRow session, SessionItemRow item, DateTimeOffset now)
    {
        var submission = new Submission(
            session.UserId, session.Id, item.Index, Try: 1, AttemptRow.GaveUp, Confidence: null);
        return AnswerRecorder.CreateAttempt(submission, session, item, AttemptRow.GaveUp, score: 0, now);
    }

    private async Task<Result<RevealedItem>> SaveShown(InterviewDb db, Guid user, Guid session, SessionItem copy)
    {
        var index = copy.Index;
        await db.LockSession(session);
        var now = time.GetNow();
        var asked = await _queries.FindItem(db, user, session, index);
        if (asked is not var (row, item))
        {
            return new Refusal.NotFound();
        }

        if (FindHelpRefusal(row, item, now) is { } refusal)
        {
            return refusal;
        }

        db.MarkLearnerChanged(user);
        await db.Database.ExecuteSqlAsync(
            $"UPDATE session_items SET is_shown = TRUE WHERE session_id = {session} AND place = {index}");
        var lastAttempt = await _queries.FindLastAttempt(db, session, index);
        if (lastAttempt is null)
        {
            await AttemptLog.Add(db, CreateGiveUpAttempt(row, item, now));
        }

        var isCurrent = item.Draft is null && item.Hints == copy.Hints && lastAttempt?.Try == copy.Answer?.Try;
        return new RevealedItem(isCurrent ? copy with { IsSettled = true } : null);
    }

    private IQueryable<SessionItemRow> QueryOpenItem(InterviewDb db, Guid user, Guid session, int index)
    {
        var running = db.Sessions.WhereRunning(user, time.GetNow()).Where(row => row.Mode != QuizMode.Exam);
        return db.SessionItems.Where(item => item.SessionId == session
            && item.Index == index
            && !item.IsShown
            && running.Any(row => row.Id == session));
    }
}
