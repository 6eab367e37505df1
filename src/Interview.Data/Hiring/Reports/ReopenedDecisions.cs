using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>Reopens the decisions that a correction contradicts. Decisions are never reversed automatically.</summary>
internal static class ReopenedDecisions
{
    /// <summary>Reopens the decisions that the changes go against. All entries share one ID.</summary>
    public static Task Reopen(TeamContext context, IEnumerable<ScoreChange> changes, Guid id, string reason)
    {
        var candidates = changes.Where(change => change.ReopensDecision).Select(change => change.Candidate);
        return CandidateDecisions.Save(context, [.. candidates], id, Decision.Open, reason);
    }

    /// <summary>Restores the decisions reopened under an ID, unless a newer decision has been made.</summary>
    public static async Task Restore(TeamContext context, Guid assessment, Guid id, string reason)
    {
        // An entry got a later ID if the clock had gone back, but it still has the time.
        var reopenedAt = DecisionIds.GetTime(id);
        var reopenings = context.Db.Decisions
            .Where(row => row.Id == id || (row.At == reopenedAt && row.Decision == Decision.Open))
            .Where(row => context.Db.Candidates.Any(
                candidate => candidate.Id == row.CandidateId && candidate.AssessmentId == assessment));
        var reopeningIds = await reopenings.Select(row => row.Id).ToHashSetAsync();
        var entries = await context.Db.Decisions
            .Where(row => reopenings.Any(other => other.CandidateId == row.CandidateId))
            .OrderByDescending(row => row.Id)
            .ToListAsync();
        var restored = entries.GroupBy(row => row.CandidateId, (_, history) => history.ToList())
            .Where(history => history.Count > 1 && reopeningIds.Contains(history[0].Id))
            .GroupBy(history => history[1].Decision, history => history[1].CandidateId);
        foreach (var candidates in restored)
        {
            await CandidateDecisions.Save(
                context, [.. candidates], Guid.CreateVersion7(context.Now), candidates.Key, reason);
        }
    }

    /// <summary>Returns the candidates whose latest decision is older than an ID. IDs are ordered by time.</summary>
    public static async Task<HashSet<Guid>> ListDecidedBefore(
        TeamContext context, Guid assessment, Guid id, CancellationToken cancel)
    {
        var decisions = await context.Db.Candidates.Where(row => row.AssessmentId == assessment)
            .Join(
                context.Db.Decisions,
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
