using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Records;

/// <summary>Builds a table of points by candidate and question, for teams with their own demographic data.</summary>
public sealed class PointTables(TeamAuthorizer authorizer, CohortCache cohorts)
{
    /// <summary>Returns per-question points for all finished candidates, ordered by number and without names.</summary>
    public Task<PointTable?> GetForAssessment(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            if (await context.QueryAssessment(assessment).SingleOrDefaultAsync(cancel) is not { } row)
            {
                return null;
            }

            var board = await Scoreboard.Load(cohorts, context, row, cancel);
            var attempts = board.Attempts.OrderBy(attempt => attempt.Candidate!.Number).ToList();
            var records = context.Db.Candidates.Where(record => record.AssessmentId == assessment);
            var results = await LatestDecisions.Apply(context, attempts.Select(board.Rank), records, cancel);
            var rows = attempts.Zip(results, (attempt, result) => BuildRow(board, attempt, result));
            return new PointTable(ListColumns(attempts), [.. rows]);
        }, cancel);

    /// <summary>Lists each question that counts toward the score once, in set order.</summary>
    private static ImmutableArray<PointColumn> ListColumns(List<GradedAttempt> attempts)
    {
        var countedItems = attempts.SelectMany(attempt => attempt.Items).Where(item => !item.IsLeftOut);
        var questions = countedItems
            .OrderBy(item => item.Slot?.Number)
            .ThenBy(item => item.OriginalId, StringComparer.Ordinal)
            .DistinctBy(item => item.OriginalId, StringComparer.Ordinal);
        return [.. questions.Select(item => new PointColumn(item.OriginalId, item.Question.Title))];
    }

    /// <summary>
    /// Builds a row. The external ID is hidden from blind graders, because it identifies the candidate.
    /// </summary>
    private static PointRow BuildRow(Scoreboard board, GradedAttempt attempt, RankedCandidate result) => new(
        result with { Name = null, Email = null },
        board.IsBlind(attempt) ? null : attempt.Candidate!.ExternalId,
        board.RedactIfBlind(attempt).Items
            .Where(item => item.Score is not null)
            .GroupBy(item => item.OriginalId, StringComparer.Ordinal)
            .ToDictionary(
                items => items.Key,
                items => items.Sum(item => item.Score!.Value * item.Points),
                StringComparer.Ordinal));
}

/// <summary>A table of points, with one row per candidate and one column per question.</summary>
/// <param name="Questions">The questions that any candidate was asked, in set order.</param>
/// <param name="Rows">The candidates.</param>
public sealed record PointTable(ImmutableArray<PointColumn> Questions, ImmutableArray<PointRow> Rows);

/// <summary>A question's column in a <see cref="PointTable"/>.</summary>
public sealed record PointColumn(string Id, string Title);

/// <summary>A candidate's row in a <see cref="PointTable"/>.</summary>
/// <param name="Candidate">The candidate's ranking entry, without the name.</param>
/// <param name="ExternalId">The candidate's ID in the team's own system, if any.</param>
/// <param name="Points">The points for each graded answer, keyed by question ID.</param>
public sealed record PointRow(
    RankedCandidate Candidate, string? ExternalId, IReadOnlyDictionary<string, double> Points);
