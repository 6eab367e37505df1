using System.Linq.Expressions;
using Interview.Data.Model;
using Interview.Data.Reading;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Reads a learner's session history in pages, because it can be long.</summary>
internal sealed class HistoryReader(
    IDbContextFactory<InterviewDb> contexts, IQueryRunner queries, QuestionSnapshots questions, TimeProvider time)
{
    private const int MaxPageSize = 100;

    /// <summary>Sorts an unfinished run below every finished one.</summary>
    private const double UnfinishedScore = -1;

    // Compiled, because each quiz's page asks for its runs, and most quizzes have none.
    private readonly Func<InterviewDb, Guid, string, Task<bool>> _hasTaken = EF.CompileAsyncQuery(
        (InterviewDb db, Guid user, string quiz) => db.Sessions.Any(row => row.Quiz == quiz && row.UserId == user));

    /// <summary>Loads a page of the learner's runs.</summary>
    public async Task<HistoryPage> LoadPage(
        Guid user, HistoryFilter filter, int page, int size, CancellationToken cancel)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(page, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(size, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(size, MaxPageSize);
        if (filter.Quiz is { } quiz && !await queries.Run(db => _hasTaken(db, user, quiz)))
        {
            return new HistoryPage([], 0);
        }

        await using var db = await contexts.CreateDbContextAsync(cancel);

        // The mode filter only tells exams from the rest, so Practice also matches SingleTry.
        var runs = db.Sessions.Where(session => session.UserId == user
            && (filter.Quiz == null || session.Quiz == filter.Quiz)
            && (filter.Mode == null || (session.Mode == QuizMode.Exam) == (filter.Mode == QuizMode.Exam)));
        if (filter.StartedFrom is { } from)
        {
            runs = runs.Where(session => session.StartedAt >= from);
        }

        if (filter.StartedBefore is { } before)
        {
            runs = runs.Where(session => session.StartedAt < before);
        }

        var skip = (int)Math.Min((page - 1L) * size, int.MaxValue);

        // Only sorting by score needs the scores of other pages.
        var isByScore = filter.Order == HistoryOrder.Score;
        var shown = Sort(runs, filter).Skip(skip).Take(size);
        var correct = await db.QueryCorrectAttempts(isByScore ? runs : shown, questions, cancel);
        if (isByScore)
        {
            shown = SortByScore(db, runs, correct, filter.IsAscending).Skip(skip).Take(size);
        }

        return new HistoryPage(await LoadEntries(db, shown, correct, cancel), await runs.CountAsync(cancel));
    }

    /// <summary>Lists the quizzes that the learner has taken, by slug, each with the title of its latest run.</summary>
    public async Task<IReadOnlyDictionary<string, string>> ListQuizzesTaken(Guid user, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var runs = db.Sessions.Where(session => session.UserId == user);
        var quizzes = runs.Select(run => run.Quiz).Distinct().Select(quiz => KeyValuePair.Create(
            quiz, runs.Where(run => run.Quiz == quiz).OrderByDescending(run => run.StartedAt).First().Title));
        return (await quizzes.ToListAsync(cancel)).ToDictionary(StringComparer.Ordinal);
    }

    /// <summary>Lists the IDs of a session's questions that the learner had already answered elsewhere.</summary>
    public async Task<IReadOnlySet<string>> ListSeenBefore(Guid user, Session session, CancellationToken cancel)
    {
        var ids = session.Items.Select(item => item.Question.Id).ToList();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var earliest = await db.Attempts
            .Where(attempt => attempt.UserId == user && (attempt.SessionId == null || attempt.SessionId != session.Id))
            .Where(attempt => ids.Contains(attempt.QuestionId))
            .GroupBy(attempt => attempt.QuestionId)
            .Select(attempts => new { attempts.Key, At = attempts.Min(attempt => attempt.At) })
            .ToDictionaryAsync(first => first.Key, first => first.At, StringComparer.Ordinal, cancel);
        return session.Questions
            .Where(item => earliest.TryGetValue(item.Question.Id, out var at)
                && at <= (item.Answer?.At ?? session.FinishedAt))
            .Select(item => item.Question.Id)
            .ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>Finds the open session that the learner most recently answered or started, or returns null.</summary>
    public async Task<HistoryEntry?> FindLatestRunning(Guid user, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var running = db.Sessions.WhereRunning(user, time.GetNow())
            .OrderByDescending(session => db.Attempts
                .Where(attempt => attempt.SessionId == session.Id)
                .Max(attempt => (DateTimeOffset?)attempt.At) ?? session.StartedAt);

        // A running session has no score, so it doesn't matter which attempts count as correct.
        var latest = await LoadEntries(db, running.Take(1), correct: db.Attempts, cancel);
        return latest.Find(entry => entry.Score is null);
    }

    private static IQueryable<SessionRow> Sort(IQueryable<SessionRow> runs, HistoryFilter filter) =>
        ThenByNewest((filter.Order, filter.IsAscending) switch
        {
            (HistoryOrder.Title, true) => runs.OrderBy(run => run.Title),
            (HistoryOrder.Title, false) => runs.OrderByDescending(run => run.Title),
            (_, true) => runs.OrderBy(run => run.StartedAt).ThenBy(run => run.Id),
            _ => runs.OrderByDescending(run => run.StartedAt),
        });

    /// <summary>Lists ties newest first, in a stable order.</summary>
    private static IQueryable<SessionRow> ThenByNewest(IOrderedQueryable<SessionRow> runs) =>
        runs.ThenByDescending(run => run.StartedAt).ThenByDescending(run => run.Id);

    private IQueryable<SessionRow> SortByScore(
        InterviewDb db, IQueryable<SessionRow> runs, IQueryable<AttemptRow> correct, bool isAscending)
    {
        var now = time.GetNow();
        var items = db.QueryScoredItems();
        Expression<Func<SessionRow, double>> scoreFraction = run =>
            run.FinishedAt == null && (run.Deadline == null || run.Deadline > now)
            ? UnfinishedScore
            : (double)correct.Count(attempt => attempt.SessionId == run.Id)
                / items.Count(item => item.SessionId == run.Id);
        return ThenByNewest(isAscending ? runs.OrderBy(scoreFraction) : runs.OrderByDescending(scoreFraction));
    }

    private async Task<List<HistoryEntry>> LoadEntries(
        InterviewDb db, IQueryable<SessionRow> sessions, IQueryable<AttemptRow> correct, CancellationToken cancel)
    {
        var items = db.QueryScoredItems();
        var scoredAttempts = db.QueryScoredAttempts();

        // Retries use Count instead of Any, because PostgreSQL may run Any by scanning all users' items.
        var retries = db.SessionItems.Where(item => item.Reason == ChosenQuestion.RetryReason);
        var runs = await sessions
            .Select(session => new SessionTotals(
                session,
                items.Count(item => item.SessionId == session.Id),
                items.Where(item => item.SessionId == session.Id).Select(item => item.QuestionId).Distinct().Count(),
                retries.Count(item => item.SessionId == session.Id),
                scoredAttempts.Count(attempt => attempt.SessionId == session.Id),
                correct.Count(attempt => attempt.SessionId == session.Id)))
            .ToListAsync(cancel);
        var now = time.GetNow();
        return runs.ConvertAll(run => run.ToEntry(now));
    }

    /// <summary>A session with its totals.</summary>
    private sealed record SessionTotals(
        SessionRow Session, int Questions, int DistinctQuestions, int Retries, int Answered, int Score)
    {
        /// <summary>
        /// A practice session has rows only for the questions asked so far; its options give the final count.
        /// </summary>
        private int CountPlannedQuestions()
        {
            if (Session.Wishes is null || Retries > 0)
            {
                return Questions;
            }

            return PracticeOptions.FromJson(Session.Wishes).CountQuestions(Questions, DistinctQuestions);
        }

        public HistoryEntry ToEntry(DateTimeOffset now)
        {
            var endedAt = Session.EndedAt(now);
            return new HistoryEntry(
                Session.Id,
                Session.Quiz,
                Session.Title,
                Session.Mode,
                Session.StartedAt,
                endedAt,
                endedAt is null ? CountPlannedQuestions() : Questions,
                Answered,
                endedAt is null ? null : Score);
        }
    }
}
