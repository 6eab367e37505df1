using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Losses;

/// <summary>A team's candidates and audit log, before or after a restore.</summary>
internal sealed record TeamSnapshot(Dictionary<Guid, CandidateProgress> Candidates, IReadOnlyList<AuditEntryRow> Log)
{
    public static TeamSnapshot Empty { get; } = new([], []);

    /// <summary>Reads all teams. It selects few columns, so that it also fits an earlier release's database.</summary>
    public static async Task<Dictionary<Guid, TeamSnapshot>> ReadAll(InterviewDb db)
    {
        var progress =
            from row in db.Candidates
            join assessment in db.Assessments on row.AssessmentId equals assessment.Id
            orderby assessment.Id, row.Number
            select new CandidateProgress(row.Id, assessment.TeamId, assessment.Id, row.Number)
            {
                HasLink = row.KeyHash != null,
                HasStarted = row.SessionId != null,
                AnswerCount = db.Attempts.Count(answer => answer.UserId == row.LearnerId),
                LastAnswerAt = db.Attempts.Where(answer => answer.UserId == row.LearnerId)
                    .Max(answer => (DateTimeOffset?)answer.At),
            };
        var candidates = (await progress.ToListAsync()).ToLookup(candidate => candidate.TeamId);
        var logs = (await db.AuditEntries.OrderBy(row => row.Id).ToListAsync()).ToLookup(row => row.TeamId);
        return await db.Teams.Select(team => team.Id).ToDictionaryAsync(
            id => id, id => new TeamSnapshot(candidates[id].ToDictionary(candidate => candidate.Id), [.. logs[id]]));
    }
}
