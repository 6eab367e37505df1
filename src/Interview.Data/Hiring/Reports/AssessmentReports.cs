using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>Builds rankings, question statistics, and candidate reports for a team's assessments.</summary>
public sealed class AssessmentReports(
    TeamAuthorizer authorizer, GradedAttempts attempts, CohortCache cohorts, QuestionRevisions revisions)
{
    /// <summary>Lists the candidates who have finished, highest score first, with their latest decisions.</summary>
    public Task<IReadOnlyList<RankedCandidate>?> GetRanking(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<RankedCandidate>?>(user, teamId, TeamRight.Read, async context =>
        {
            if (await LoadScoreboard(context, assessment, cancel) is not { } board)
            {
                return null;
            }

            var records = context.Db.Candidates.Where(row => row.AssessmentId == assessment);
            return await LatestDecisions.Apply(context, board.Ranking, records, cancel);
        }, cancel);

    /// <summary>Returns an assessment's ranking, with its statistics, passing score, and trial results.</summary>
    public Task<AssessmentOverview?> GetOverview(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var board = await LoadScoreboard(context, assessment, cancel);
            if (board is null)
            {
                return null;
            }

            return board.Overview with { HasSingleGrader = await Graders.HasSingleGrader(context) };
        }, cancel);

    /// <summary>Returns an assessment's question statistics, with the questions that need attention first.</summary>
    /// <remarks>
    /// A member who still has answers to grade must not be able to infer others' grades from the averages.
    /// </remarks>
    public Task<AssessmentStatistics?> GetStatistics(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            if (await LoadScoreboard(context, assessment, cancel) is not { Statistics: var statistics })
            {
                return null;
            }

            var revise = await revisions.Load(context.Db, statistics.Items.Select(item => item.Question), cancel);
            var items = statistics.Items.Select(item => item with { Question = revise(item.Question) });
            return statistics with { Items = [.. items] };
        }, cancel);

    /// <summary>
    /// Returns the full report on a candidate's attempt, or null if it's unfinished or a colleague's trial.
    /// </summary>
    public Task<CandidateReport?> GetReport(
        Guid user, Guid teamId, Guid candidate, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var row = await context.QueryCandidate(candidate).SingleOrDefaultAsync(cancel);
            if (row is not { SessionId: { } session, IsColleague: false })
            {
                return null;
            }

            var assessment = await context.QueryAssessment(row.AssessmentId).SingleAsync(cancel);
            if (await attempts.Load(context.Db, assessment, session, context.Now, cancel) is not [var attempt])
            {
                return null;
            }

            return await BuildReport(context, await LoadScoreboard(context, assessment, cancel), attempt, cancel);
        }, cancel);

    /// <summary>Loads all attempts as the viewer is allowed to see them.</summary>
    internal Task<Scoreboard> LoadScoreboard(TeamContext context, AssessmentRow assessment, CancellationToken cancel) =>
        Scoreboard.Load(cohorts, context, assessment, cancel);

    private static async Task<CandidateReport> BuildReport(
        TeamContext context, Scoreboard board, GradedAttempt attempt, CancellationToken cancel)
    {
        var id = attempt.Candidate!.Id;
        var redacted = board.RedactIfBlind(attempt);
        var isBlind = board.IsBlind(attempt);
        var reviews = await context.Db.Reviews
            .Where(review => review.CandidateId == id)
            .OrderBy(review => review.At)
            .Select(review => new
            {
                Row = review,
                By = context.Db.Accounts
                    .Where(account => account.Id == review.ReviewerId)
                    .Select(account => account.Email)
                    .FirstOrDefault(),
            })
            .ToListAsync(cancel);
        var evidence = await context.Db.Evidence
            .Where(row => row.CandidateId == id)
            .OrderBy(row => row.Id)
            .Select(row => new Evidence(row.At, row.Kind, row.Size))
            .ToListAsync(cancel);
        var allReviews = reviews.Select(
            review => new Review(review.By, RubricGrade.Deserialize(review.Row.Grades), review.Row.Comment));
        return new CandidateReport(
            board.Rank(attempt),
            redacted.Items,
            AttemptScores.TallyByTopic(redacted, topic => topic),
            AttemptScores.TallyByLevel(redacted),
            [.. evidence],
            isBlind,
            isBlind ? [] : [.. allReviews])
        {
            Scale = board.Scale,
        };
    }

    private async Task<Scoreboard?> LoadScoreboard(TeamContext context, Guid assessment, CancellationToken cancel)
    {
        if (await context.QueryAssessment(assessment).SingleOrDefaultAsync(cancel) is not { } row)
        {
            return null;
        }

        return await LoadScoreboard(context, row, cancel);
    }
}
