using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Reads a learner's best score for each question.</summary>
public sealed class BestScores
{
    private readonly IDbContextFactory<InterviewDb> _contexts;
    private readonly TimeProvider _time;

    internal BestScores(IDbContextFactory<InterviewDb> contexts, TimeProvider time)
    {
        (_contexts, _time) = (contexts, time);
    }

    /// <summary>Returns a learner's best score on each of the given questions they've answered, keyed by ID.</summary>
    /// <param name="questions">The ids of the questions.</param>
    /// <remarks>Running exams are excluded, because their scores are hidden until they end.</remarks>
    public async Task<IReadOnlyDictionary<string, double>> GetForUser(
        Guid user, IReadOnlyCollection<string> questions, CancellationToken cancel = default)
    {
        var now = _time.GetNow();
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var exams = db.Sessions.WhereRunning(user, now).Where(session => session.Mode == QuizMode.Exam);
        return await db.Attempts
            .Where(attempt => attempt.UserId == user
                && questions.Contains(attempt.QuestionId)
                && !exams.Any(exam => exam.Id == attempt.SessionId))
            .GroupBy(attempt => attempt.QuestionId)
            .Select(same => new { same.Key, Best = same.Max(attempt => attempt.Score) })
            .ToDictionaryAsync(best => best.Key, best => best.Best, StringComparer.Ordinal, cancel);
    }
}
