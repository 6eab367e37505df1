using Interview.Data.Model;
using Interview.Data.Teams.Sets;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams;

/// <summary>Queries that find only the rows of the member's own organization.</summary>
internal static class TeamQueries
{
    /// <summary>An assessment.</summary>
    public static IQueryable<AssessmentRow> Assessment(this TeamWork work, Guid id)
    {
        var organization = work.Organization;
        return work.Db.Assessments.Where(row => row.Id == id && row.OrganizationId == organization);
    }

    /// <summary>A candidate.</summary>
    public static IQueryable<CandidateRow> Candidate(this TeamWork work, Guid id)
    {
        var (db, organization) = (work.Db, work.Organization);
        return db.Candidates.Where(row => row.Id == id && db.Assessments.Any(
            assessment => assessment.Id == row.AssessmentId && assessment.OrganizationId == organization));
    }

    /// <summary>What an assessment asks.</summary>
    public static async Task<FrozenSet> SetOf(InterviewDb db, AssessmentRow assessment, CancellationToken cancel) =>
        FrozenSet.Read(await db.SetVersions
            .Where(version => version.SetId == assessment.SetId && version.Number == assessment.Version)
            .Select(version => version.Frozen)
            .SingleAsync(cancel));

    /// <summary>The number of the next candidate; nobody else gets it until the transaction ends.</summary>
    public static async Task<int> NextNumber(InterviewDb db, Guid assessment)
    {
        await db.Assessments.Where(row => row.Id == assessment)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Version, row => row.Version));
        return 1 + (await db.Candidates
            .Where(row => row.AssessmentId == assessment).MaxAsync(row => (int?)row.Number) ?? 0);
    }
}
