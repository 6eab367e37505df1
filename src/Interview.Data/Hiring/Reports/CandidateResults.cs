using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>Provides candidates' assessment results to external systems.</summary>
public sealed class CandidateResults(TeamAuthorizer authorizer, CohortCache cohorts)
{
    /// <summary>Returns a page of finished candidates' results, ordered by candidate number.</summary>
    /// <param name="after">The last candidate number on the previous page, or 0.</param>
    /// <param name="size">The maximum number of results.</param>
    public Task<IReadOnlyList<CandidateResult>?> ListPage(
        Guid user, Guid teamId, Guid assessment, int after, int size, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, context =>
            LoadResults(
                context, assessment, context.Db.Candidates.Where(row => row.Number > after), size, cancel), cancel);

    /// <summary>Returns a candidate's result, or null if their attempt hasn't ended.</summary>
    public Task<CandidateResult?> Find(
        Guid user, Guid teamId, Guid assessment, Guid candidate, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var results = await LoadResults(context, assessment, context.QueryCandidate(candidate), size: 1, cancel);
            return results is [var result] ? result : null;
        }, cancel);

    private static CandidateResult BuildResult(Scoreboard board, GradedAttempt attempt, AttemptTime time)
    {
        var ranked = board.Rank(attempt);
        var topics = board.RedactIfBlind(attempt).Items
            .Where(item => item is { Score: not null, IsLeftOut: false })
            .GroupBy(item => item.Question.GetTopicForTeam(), StringComparer.Ordinal)
            .OrderBy(topic => topic.Key, StringComparer.Ordinal)
            .Select(topic => new TopicPoints(
                topic.Key, topic.Sum(item => item.Score!.Value * item.Points), topic.Sum(item => item.Points)));
        return new CandidateResult(ranked, time)
        {
            Email = ranked.Name is null ? null : attempt.Candidate!.Email,
            ExternalId = ranked.Name is null ? null : attempt.Candidate!.ExternalId,
            Topics = [.. topics],
        };
    }

    private async Task<IReadOnlyList<CandidateResult>?> LoadResults(
        TeamContext context, Guid assessment, IQueryable<CandidateRow> wanted, int size, CancellationToken cancel)
    {
        // API clients still find those who moved to a later assessment.
        var series = context.Db.QuerySeries(assessment).Where(id => id >= assessment);
        var rows = await context.QueryAssessments().Where(row => series.Contains(row.Id)).ToListAsync(cancel);
        if (!rows.Exists(row => row.Id == assessment))
        {
            return null;
        }

        var results = new List<CandidateResult>();
        foreach (var row in rows)
        {
            results.AddRange(await LoadResults(context, row, wanted, size, cancel));
        }

        var page = results.OrderBy(result => result.Candidate.Number).Take(size).ToList();
        var ids = page.ConvertAll(result => result.Candidate.Id);
        var records = context.Db.Candidates.Where(row => ids.Contains(row.Id));
        var decided = await LatestDecisions.Apply(context, page.Select(result => result.Candidate), records, cancel);
        return [.. page.Zip(decided, (result, candidate) => result with { Candidate = candidate })];
    }

    private async Task<List<CandidateResult>> LoadResults(
        TeamContext context, AssessmentRow row, IQueryable<CandidateRow> wanted, int size, CancellationToken cancel)
    {
        var sessions = await wanted
            .Where(candidateRow => candidateRow.AssessmentId == row.Id && !candidateRow.IsColleague)
            .Join(
                context.Db.Sessions.Where(session => session.FinishedAt != null || session.Deadline <= context.Now),
                candidateRow => candidateRow.SessionId,
                session => (Guid?)session.Id,
                (candidateRow, session) => new { candidateRow.Number, Session = session })
            .OrderBy(item => item.Number)
            .Take(size)
            .Select(item => item.Session)
            .ToListAsync(cancel);
        if (sessions.Count == 0)
        {
            return [];
        }

        var board = await Scoreboard.Load(cohorts, context, row, cancel);
        return
        [
            .. from session in sessions
               let attempt = board.Cohort.Find(session.Id)
               where attempt?.Candidate is not null
               select BuildResult(board, attempt, AttemptTime.From(session)),
        ];
    }
}

/// <summary>A candidate's assessment result.</summary>
/// <param name="Candidate">The candidate, as in the ranking, with their latest decision.</param>
/// <param name="Time">When they took the assessment.</param>
public sealed record CandidateResult(RankedCandidate Candidate, AttemptTime Time)
{
    /// <summary>The candidate's email address, or null if their name is hidden or deleted.</summary>
    public string? Email { get; init; }

    /// <summary>The candidate's ID in the team's own system, if any.</summary>
    public string? ExternalId { get; init; }

    /// <summary>The points for graded answers, by topic.</summary>
    public ImmutableArray<TopicPoints> Topics { get; init; } = [];
}

/// <summary>A candidate's points in a topic.</summary>
/// <param name="Topic">The team's own topic, or else the slug of the bank's.</param>
/// <param name="Highest">The maximum possible points.</param>
public sealed record TopicPoints(string Topic, double Points, double Highest);
