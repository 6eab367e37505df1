using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Leaks;

/// <summary>Measures question exposure and detects leaks across all of a team's assessments.</summary>
public sealed class Exposures(TeamAuthorizer authorizer, ExposureCounts counts, QuestionSnapshots questions)
{
    /// <summary>The maximum number of a team's recent attempts that are checked for a leak.</summary>
    internal const int MaxAttempts = 300;

    private readonly LoadQueue<IReadOnlyDictionary<string, Exposure>> _loads = new();

    /// <summary>
    /// Returns the exposure of each question that the team has asked, keyed by ID. Answers are included only for the
    /// given assessment's questions.
    /// </summary>
    public Task<IReadOnlyDictionary<string, Exposure>?> GetForAssessment(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyDictionary<string, Exposure>?>(user, teamId, TeamRight.Read, async context =>
        {
            var row = await context.QueryAssessment(assessment).SingleOrDefaultAsync(cancel);
            if (row is null)
            {
                return null;
            }

            // It's the same for every member, and reads thousands of answers, so concurrent requests share it.
            return await _loads.Run(assessment, async shared => shared ?? await Load(context, row, cancel), cancel);
        }, cancel);

    private async Task<IReadOnlyDictionary<string, Exposure>> Load(
        TeamContext context, AssessmentRow row, CancellationToken cancel)
    {
        var db = context.Db;
        var teamId = context.TeamId;
        var assessmentIds = await db.Assessments
            .Where(assessmentRow => assessmentRow.TeamId == teamId)
            .Select(assessmentRow => assessmentRow.Id)
            .ToListAsync(cancel);
        var quizzes = assessmentIds.ConvertAll(GradedAttempts.GetQuizSlug);

        // Every attempt has a deadline, which the partial index requires.
        var sessions = db.Sessions.Where(session => quizzes.Contains(session.Quiz) && session.Deadline != null);
        var attempts = sessions.Where(session =>
            !db.Candidates.Any(candidateRow => candidateRow.SessionId == session.Id && candidateRow.IsColleague));
        var askedCounts = await counts.Load(context, sessions, attempts, cancel);
        var set = await TeamQueries.LoadSet(db, row, cancel);
        var autoGraded = await questions.ListAutoGraded(db, set.Items, cancel);
        var answers = await LoadAnswers(context, attempts, autoGraded.ConvertAll(item => item.Question), cancel);
        return askedCounts.ToDictionary(
            entry => entry.Key, entry => Exposure.Of(entry.Value, [.. answers[entry.Key]]), StringComparer.Ordinal);
    }

    /// <summary>
    /// Loads the answers to the given questions, each with the candidate's score on the rest of them.
    /// </summary>
    /// <remarks>
    /// Deleted candidates' anonymous copies have no real timestamps, so they can't be ordered and are skipped. In such
    /// a copy, the deadline equals the start.
    /// </remarks>
    private static async Task<ILookup<string, (TimedAnswer Answer, double Others)>> LoadAnswers(
        TeamContext context, IQueryable<SessionRow> attempts, List<string> questions, CancellationToken cancel)
    {
        var db = context.Db;
        var latest = attempts
            .Where(session => session.FinishedAt != null || session.Deadline <= context.Now)
            .Where(session => session.Deadline > session.StartedAt)
            .OrderByDescending(session => session.StartedAt)
            .Take(MaxAttempts);
        var tries = await latest
            .Join(
                db.Attempts,
                session => (Guid?)session.Id,
                attempt => attempt.SessionId,
                (session, row) => new { session.Id, session.StartedAt, row.QuestionId, row.Try, row.Score, row.TookMs })
            .ToListAsync(cancel);
        var wanted = questions.ToHashSet(StringComparer.Ordinal);
        var triesByAttempt = tries
            .Where(item => wanted.Contains(item.QuestionId))
            .GroupBy(item => (item.StartedAt, item.Id))
            .OrderBy(attempt => attempt.Key);
        var entries = new List<(string Question, TimedAnswer Answer, double Others)>();
        foreach (var attempt in triesByAttempt)
        {
            var answers = new List<(string Question, TimedAnswer Answer)>();
            foreach (var questionTries in attempt.GroupBy(item => item.QuestionId, StringComparer.Ordinal))
            {
                var lastScore = questionTries.MaxBy(item => item.Try)!.Score;
                var took = TimeSpan.FromMilliseconds(questionTries.Sum(item => (long)(item.TookMs ?? 0)));
                answers.Add((questionTries.Key, new TimedAnswer(attempt.Key.StartedAt, lastScore, took)));
            }

            entries.AddRange(WithRestScores(answers));
        }

        return entries.ToLookup(entry => entry.Question, entry => (entry.Answer, entry.Others), StringComparer.Ordinal);
    }

    private static IEnumerable<(string Question, TimedAnswer Answer, double Others)> WithRestScores(
        List<(string Question, TimedAnswer Answer)> answers)
    {
        var sum = answers.Sum(entry => entry.Answer.Score);
        var otherCount = Math.Max(1, answers.Count - 1);
        return answers.Select(entry => (entry.Question, entry.Answer, (sum - entry.Answer.Score) / otherCount));
    }
}
