using Interview.Data.Hiring.Grading;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Reads frozen interviews. Another member's is hidden while the reader has the candidate to grade.</summary>
public sealed class FrozenInterviews(TeamAuthorizer authorizer, WrittenAnswers written)
{
    private static readonly List<TeamRole> ReviewerRoles =
        [.. Enum.GetValues<TeamRole>().Where(role => role.Allows(TeamRight.Review))];

    /// <summary>Lists a candidate's frozen interviews, oldest first.</summary>
    public Task<IReadOnlyList<FrozenInterview>?> ListForCandidate(
        Guid user, Guid teamId, Guid candidate, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<FrozenInterview>?>(user, teamId, TeamRight.Read, async context =>
        {
            var candidates = context.QueryCandidate(candidate);
            return await candidates.AnyAsync(cancel) ? await LoadVisible(context, candidates, cancel) : null;
        }, cancel);

    /// <summary>Lists the frozen interviews of an assessment's candidates, oldest first.</summary>
    public Task<IReadOnlyList<FrozenInterview>?> ListForAssessment(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<FrozenInterview>?>(user, teamId, TeamRight.Read, async context =>
        {
            if (!await context.QueryAssessment(assessment).AnyAsync(cancel))
            {
                return null;
            }

            return await LoadVisible(
                context, context.Db.Candidates.Where(row => row.AssessmentId == assessment), cancel);
        }, cancel);

    internal static IQueryable<LiveInterviewRow> Query(InterviewDb db) =>
        db.LiveInterviews.Where(row => row.FrozenReport != null);

    /// <summary>Queries the interviews that a user held for the teams for which they can still review.</summary>
    internal static IQueryable<LiveInterviewRow> QueryOwn(InterviewDb db, Guid user) =>
        from row in Query(db)
        join candidate in db.Candidates on row.CandidateId equals candidate.Id
        join assessment in db.Assessments on candidate.AssessmentId equals assessment.Id
        join member in db.Members on assessment.TeamId equals member.TeamId
        where row.CreatedBy == user && member.UserId == user && ReviewerRoles.Contains(member.Role)
        select row;

    /// <summary>Loads interviews, oldest first.</summary>
    /// <param name="reviewer">The member whose private notes to include, or null for no one's.</param>
    internal static async Task<List<FrozenInterview>> Load(
        InterviewDb db, IQueryable<LiveInterviewRow> rows, Guid? reviewer, CancellationToken cancel)
    {
        var found = await (
            from row in rows
            from account in db.Accounts.Where(account => account.Id == row.CreatedBy).DefaultIfEmpty()
            orderby row.Id
            select new { Row = row, account.Email }).ToListAsync(cancel);
        return found.ConvertAll(entry =>
        {
            var result = FrozenResult.Deserialize(entry.Row.FrozenReport!) with { Versions = null };
            if (reviewer is null || entry.Row.CreatedBy != reviewer)
            {
                result = result with { PrivateNotes = "" };
            }

            return new FrozenInterview(entry.Row.Id, entry.Row.CandidateId, entry.Email, entry.Row.StartedAt, result);
        });
    }

    /// <summary>Deletes the private notes of a user whose account is being deleted.</summary>
    internal static async Task DeletePrivateNotes(InterviewDb db, Guid user)
    {
        foreach (var interview in await Query(db).Where(row => row.CreatedBy == user).ToListAsync())
        {
            await Save(db, interview.Id, FrozenResult.Deserialize(interview.FrozenReport!) with { PrivateNotes = "" });
        }
    }

    internal static Task<int> Save(InterviewDb db, Guid id, FrozenResult result)
    {
        var json = result.Serialize();
        return db.LiveInterviews.Where(row => row.Id == id)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.FrozenReport, json));
    }

    /// <summary>Deletes teams' copies of these mocks. A copy has its mock's ID, and doesn't outlive it.</summary>
    internal static Task<int> DeleteCopies(InterviewDb db, IQueryable<MockSessionRow> mocks) =>
        Query(db).Where(row => mocks.Select(mock => mock.Id).Contains(row.Id)).ExecuteDeleteAsync();

    /// <summary>Loads the candidates' interviews that the member may see, oldest first.</summary>
    internal async Task<IReadOnlyList<FrozenInterview>> LoadVisible(
        TeamContext context, IQueryable<CandidateRow> candidates, CancellationToken cancel)
    {
        var rows = Query(context.Db).Where(row => candidates.Any(candidate => candidate.Id == row.CandidateId));
        var interviewed = candidates.Where(candidate => rows.Any(row => row.CandidateId == candidate.Id));
        var hidden = await written.ListBlindCandidates(context, interviewed, cancel);
        var visible = rows.Where(row => row.CreatedBy == context.User || !hidden.Contains(row.CandidateId));
        return await Load(context.Db, visible, context.Role.Allows(TeamRight.Review) ? context.User : null, cancel);
    }
}
