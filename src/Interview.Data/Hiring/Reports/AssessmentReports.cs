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
        authorizer.Read<IReadOnlyList<RankedCandidate>?>(user, teamId, TeamRight.Read, async work =>
        {
            if (await LoadScoreboard(work, assessment, cancel) is not { } board)
            {
                return null;
            }

            var records = work.Db.Candidates.Where(row => row.AssessmentId == assessment);
            return await LatestDecisions.Apply(work, board.Ranking, records, cancel);
        }, cancel);

    /// <summary>Returns an assessment's ranking, with its statistics, passing score, and trial results.</summary>
    public Task<AssessmentOverview?> GetOverview(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async work =>
        {
            var board = await LoadScoreboard(work, assessment, cancel);
            if (board is null)
            {
                return null;
            }

            return board.Overview with { HasSingleGrader = await Graders.HasSingleGrader(work) };
        }, cancel);

    /// <summary>Returns an assessment's question statistics, with the questions that need attention first.</summary>
    /// <remarks>
    /// A member who still has answers to grade must not be able to infer others' grades from the averages.
    /// </remarks>
    public Task<AssessmentStatistics?> GetStatistics(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async work =>
        {
            if (await LoadScoreboard(work, assessment, cancel) is not { Statistics: var statistics })
            {
                return null;
            }

            var revise = await revisions.Load(work.Db, statistics.Items.Select(item => item.Question), cancel);
            var items = statistics.Items.Select(item => item with { Question = revise(item.Question) });
            return statistics with { Items = [.. items] };
        }, cancel);

    /// <summary>
    /// Returns the full report on a candidate's attempt, or null if it's unfinished or a colleague's trial.
    /// </summary>
    public Task<CandidateReport?> GetReport(
        Guid user, Guid teamId, Guid candidate, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async work =>
        {
            var row = await work.QueryCandidate(candidate).SingleOrDefaultAsync(cancel);
            if (row is not { SessionId: { } session, IsColleague: false })
            {
                return null;
            }

            var assessment = await work.QueryAssessment(row.AssessmentId).SingleAsync(cancel);
            if (await attempts.Load(work.Db, assessment, session, work.Now, cancel) is not [var attempt])
            {
                return null;
            }

            return await BuildReport(work, await LoadScoreboard(work, assessment, cancel), attempt, cancel);
        }, cancel);

    /// <summary>Loads all attempts as the viewer is allowed to see them.</summary>
    internal Task<Scoreboard> LoadScoreboard(TeamContext work, AssessmentRow assessment, CancellationToken cancel) =>
        Scoreboard.Load(cohorts, work, assessment, cancel);

    private static async Task<CandidateReport> BuildReport(
        TeamContext work, Scoreboard board, GradedAttempt attempt, CancellationToken cancel)
    {
        var id = attempt.Candidate!.Id;
        var redacted = board.RedactIfBlind(attempt);
        var isBlind = board.IsBlind(attempt);
        var reviews = await work.Db.Reviews
            .Where(review => review.CandidateId == id)
            .OrderBy(review => review.At)
            .Select(review => new
            {
                Row = review,
                By = work.Db.Accounts
                    .Where(account => account.Id == review.ReviewerId)
                    .Select(account => account.Email)
                    .FirstOrDefault(),
            })
            .ToListAsync(cancel);
        var evidence = await work.Db.Evidence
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

    private async Task<Scoreboard?> LoadScoreboard(TeamContext work, Guid assessment, CancellationToken cancel)
    {
        if (await work.QueryAssessment(assessment).SingleOrDefaultAsync(cancel) is not { } row)
        {
            return null;
        }

        return await LoadScoreboard(work, row, cancel);
    }
}
