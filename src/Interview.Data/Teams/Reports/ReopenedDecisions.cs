using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Reports;

/// <summary>Reopens the decisions that a correction contradicts. Decisions are never reversed automatically.</summary>
internal static class ReopenedDecisions
{
    /// <summary>Reopens the decisions that the changes go against. All entries share one ID.</summary>
    public static async Task Reopen(TeamContext work, IEnumerable<ScoreChange> changes, Guid id, string reason)
    {
        foreach (var change in changes.Where(change => change.ReopensDecision))
        {
            await CandidateDecisions.Save(work, change.Candidate, id, Decision.Open, reason);
        }
    }

    /// <summary>Restores the decisions reopened under an ID, unless a newer decision has been made.</summary>
    public static async Task Restore(TeamContext work, Guid assessment, Guid id, string reason)
    {
        var reopened = await work.Db.Candidates
            .Where(candidateRow => candidateRow.AssessmentId == assessment
                && work.Db.Decisions.Any(row => row.CandidateId == candidateRow.Id && row.Id == id))
            .Select(candidateRow => candidateRow.Id)
            .ToListAsync();
        foreach (var candidate in reopened)
        {
            var latest = await work.Db.Decisions
                .Where(row => row.CandidateId == candidate).OrderByDescending(row => row.Id).Take(2)
                .ToListAsync();
            if (latest is [var reopening, var before] && reopening.Id == id)
            {
                await CandidateDecisions.Save(
                    work, candidate, Guid.CreateVersion7(work.Now), before.Decision, reason);
            }
        }
    }

    /// <summary>Returns the candidates whose latest decision is older than an ID. IDs are ordered by time.</summary>
    public static async Task<HashSet<Guid>> ListDecidedBefore(
        TeamContext work, Guid assessment, Guid id, CancellationToken cancel)
    {
        var decisions = await work.Db.Candidates.Where(row => row.AssessmentId == assessment)
            .Join(
                work.Db.Decisions,
                candidate => candidate.Id,
                decision => decision.CandidateId,
                (_, decision) => new { decision.CandidateId, decision.Id })
            .ToListAsync(cancel);
        return
        [
            .. decisions.GroupBy(row => row.CandidateId)
                .Where(history => history.All(row => row.Id < id))
                .Select(history => history.Key),
        ];
    }
}
