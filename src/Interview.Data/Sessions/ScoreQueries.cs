using Interview.Data.Model;
using Interview.Practice.Scoring;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Finds the attempts that add up to sessions' scores, without loading all of them.</summary>
/// <remarks>
/// Most items have one try, with full points or none, which SQL can count. <see cref="FirstTry"/> decides the rest.
/// </remarks>
internal static class ScoreQueries
{
    /// <summary>Queries the attempts that count and are correct. It's complete only for the given sessions.</summary>
    public static async Task<IQueryable<AttemptRow>> QueryCorrectAttempts(
        this InterviewDb db, IQueryable<SessionRow> sessions, QuestionSnapshots snapshots, CancellationToken cancel)
    {
        var accepted = await ListAcceptedAttempts(db, sessions, snapshots, cancel);
        var items = db.QueryScoredItems();
        return from attempt in db.Attempts
               let isOnlyTry = attempt.Try == 1 && db.Attempts.Count(
                   other => other.SessionId == attempt.SessionId && other.Place == attempt.Place) == 1
               where (isOnlyTry && attempt.Score >= 1) || accepted.Contains(attempt.Id)
               where items.Any(item => item.SessionId == attempt.SessionId && item.Place == attempt.Place)
               select attempt;
    }

    /// <summary>Lists the IDs of the correct attempts among those with partial points or other tries.</summary>
    private static async Task<List<Guid>> ListAcceptedAttempts(
        InterviewDb db, IQueryable<SessionRow> sessions, QuestionSnapshots snapshots, CancellationToken cancel)
    {
        var undecided =
            from run in sessions
            join row in db.Attempts on run.Id equals row.SessionId
            let lastTry = db.Attempts
                .Where(other => other.SessionId == row.SessionId && other.Place == row.Place)
                .Max(other => other.Try)
            where row.Score > 0 && (row.Score < 1 || lastTry > 1)
            select new { row.Id, row.QuestionId, row.ContentHash, row.Score, row.Hints, row.Try, lastTry, run.Mode };
        var counted = (await undecided.ToListAsync(cancel))
            .FindAll(row => FirstTry.Counts(row.Try, row.Try == row.lastTry, row.Mode == QuizMode.Exam));
        var questions = await snapshots.LoadAll(db, counted.Select(row => (row.QuestionId, row.ContentHash)), cancel);
        return counted
            .FindAll(row => questions[row.ContentHash].IsCorrect(FirstTry.ToScore(row.Score, row.Hints)))
            .ConvertAll(row => row.Id);
    }
}
