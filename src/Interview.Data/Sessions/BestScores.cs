using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>How well a learner has answered single questions, at best.</summary>
public sealed class BestScores
{
    private readonly IDbContextFactory<InterviewDb> _contexts;
    private readonly TimeProvider _time;

    internal BestScores(IDbContextFactory<InterviewDb> contexts, TimeProvider time)
    {
        (_contexts, _time) = (contexts, time);
    }

    /// <summary>The best score of each question that was answered, by its id.</summary>
    /// <param name="user">The learner.</param>
    /// <param name="questions">The ids of the questions.</param>
    /// <remarks>An exam that still runs says nothing: its scores are told at its end.</remarks>
    public async Task<IReadOnlyDictionary<string, double>> Of(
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
