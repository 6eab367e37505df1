using Interview.Data.Model;
using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Learning;

/// <summary>Reads anonymous scores from users' first runs of a quiz. Later runs are biased by practice.</summary>
public sealed class FirstRuns(IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>Returns each user's per-question scores from their first run of the quiz's current version.</summary>
    /// <param name="quiz">The quiz's slug.</param>
    /// <param name="questions">The ids of its questions, in order.</param>
    public async Task<IReadOnlyList<IReadOnlyList<double>>> ListScores(
        string quiz, IReadOnlyList<string> questions, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var fullRuns = db.Sessions.Where(session => session.Quiz == quiz
            && db.SessionItems.Count(item => item.SessionId == session.Id) == questions.Count);
        var firstRuns = fullRuns.Where(session => (session.FinishedAt != null || session.Deadline <= now)
            && !fullRuns.Any(earlier => earlier.UserId == session.UserId && earlier.StartedAt < session.StartedAt));
        var marks = await (
            from session in firstRuns
            join item in db.SessionItems on session.Id equals item.SessionId
            select new
            {
                session.Id,
                session.UserId,
                item.QuestionId,
                Score = db.QueryLatestAttempts()
                    .Where(attempt => attempt.SessionId == item.SessionId && attempt.Index == item.Index)
                    .Select(attempt => attempt.Score)
                    .FirstOrDefault(),
            }).ToListAsync(cancel);

        // Two runs may begin in the same moment.
        var oneRunPerUser = marks.GroupBy(mark => mark.Id).DistinctBy(run => run.First().UserId);
        var scoresByRun = new List<IReadOnlyList<double>>();
        foreach (var run in oneRunPerUser)
        {
            var scores = run.ToDictionary(mark => mark.QuestionId, mark => mark.Score, StringComparer.Ordinal);
            if (questions.All(scores.ContainsKey))
            {
                scoresByRun.Add([.. questions.Select(question => scores[question])]);
            }
        }

        return [.. scoresByRun];
    }
}
