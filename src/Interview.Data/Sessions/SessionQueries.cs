using Interview.Data.Code;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Shared query helpers for sessions, items, and attempts.</summary>
internal static class SessionQueries
{
    /// <summary>Filters to a learner's sessions that still accept answers. It never returns another user's.</summary>
    public static IQueryable<SessionRow> WhereRunning(
        this IQueryable<SessionRow> sessions, Guid user, DateTimeOffset now) =>
        sessions.Where(session => session.UserId == user
            && session.FinishedAt == null
            && (session.Deadline == null || session.Deadline > now));

    /// <summary>Explains why a command on a running session matched no row.</summary>
    public static async Task<Refusal> ExplainRefusal(
        this InterviewDb db, Guid user, Guid session, DateTimeOffset now)
    {
        var found = await db.Sessions.SingleOrDefaultAsync(row => row.Id == session && row.UserId == user);
        return found?.EndedAt(now) is null ? new Refusal.NotFound() : new SessionRefusal.Closed();
    }

    /// <summary>Saves a locked session's deadline, end, and paused time.</summary>
    public static Task SaveClock(this InterviewDb db, SessionRow session)
    {
        db.MarkLearnerChanged(session.UserId);
        return db.Sessions.Where(row => row.Id == session.Id).ExecuteUpdateAsync(set => set
            .SetProperty(row => row.Deadline, session.Deadline)
            .SetProperty(row => row.FinishedAt, session.FinishedAt)
            .SetProperty(row => row.PausedSeconds, session.PausedSeconds)
            .SetProperty(row => row.CompensatedOutages, session.CompensatedOutages));
    }

    /// <summary>Queries each item's last attempt.</summary>
    public static IQueryable<AttemptRow> QueryLatestAttempts(this InterviewDb db) =>
        db.Attempts.Where(attempt => !db.Attempts.Any(later => later.SessionId == attempt.SessionId
            && later.Index == attempt.Index
            && later.Try > attempt.Try));

    /// <summary>Converts an attempt to what the learner sees of it.</summary>
    public static GivenAnswer ToGivenAnswer(this AttemptRow attempt) =>
        new(attempt.Try, attempt.Response, attempt.Score, attempt.Confidence, attempt.At)
        {
            Hints = attempt.Hints,
            Verdict = StoredVerdicts.Find(attempt),
            IsUndecided = attempt.Verdict is StoredVerdicts.Pending or StoredVerdicts.Unknown,
        };
}
