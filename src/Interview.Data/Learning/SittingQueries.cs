using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Learning;

/// <summary>Reads the quizzes and exams that belong to a part of the answer log.</summary>
internal static class SittingQueries
{
    /// <summary>Loads the quizzes' sessions that have an attempt in a period, or that end in it.</summary>
    /// <remarks>Only practice sessions have <see cref="SessionRow.Wishes"/>, so the others are quizzes.</remarks>
    public static Task<Dictionary<Guid, SessionRow>> LoadQuizSessions(
        this InterviewDb db, Guid user, DateTimeOffset start, DateTimeOffset end, CancellationToken cancel)
    {
        // Each of the three has its own index. One condition with OR would read all of the learner's sessions.
        var own = db.Sessions.Where(row => row.UserId == user && row.Wishes == null);
        var attempts = db.Attempts.Where(row => row.UserId == user && row.At >= start && row.At < end);
        var answered = own.Where(row => attempts.Select(attempt => attempt.SessionId).Contains(row.Id));
        var finished = own.Where(row => row.FinishedAt >= start && row.FinishedAt < end);
        var expired = own.Where(row => row.FinishedAt == null && row.Deadline >= start && row.Deadline < end);
        return answered.Union(finished).Union(expired).ToDictionaryAsync(row => row.Id, cancel);
    }

    /// <summary>Loads the sessions' questions. A retry of practice and a trial of a set aren't sittings.</summary>
    public static async Task<List<LoggedSitting>> LoadSittings(
        this InterviewDb db, IEnumerable<SessionRow> sessions, DateTimeOffset now, CancellationToken cancel)
    {
        var rows = sessions.Where(row => row.Quiz != PracticeSessions.Slug && !TrialRuns.IsTrial(row.Quiz)).ToList();
        if (rows.Count == 0)
        {
            return [];
        }

        var ids = rows.ConvertAll(row => row.Id);
        var items = await db.SessionItems.Where(item => EF.Parameter(ids).Contains(item.SessionId))
            .Select(item => new { item.SessionId, item.QuestionId })
            .ToListAsync(cancel);
        var questions = items.ToLookup(item => item.SessionId, item => item.QuestionId);
        return rows.ConvertAll(row => new LoggedSitting(
            row.Id, row.Quiz, row.Title, row.Mode == QuizMode.Exam, row.EndedAt(now), [.. questions[row.Id]])
        {
            IsSubmitted = row.FinishedAt is not null && !row.IsReplacedExam,
        });
    }
}
