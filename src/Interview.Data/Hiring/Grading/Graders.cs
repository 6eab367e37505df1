using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Grading;

/// <summary>
/// Determines who grades an assessment: reviewers unless they opt out, and curators and owners once they start or are
/// assigned. Everyone else can see everything at any time.
/// </summary>
internal static class Graders
{
    /// <summary>Queries the IDs of the members who grade.</summary>
    public static IQueryable<Guid> QueryIds(InterviewDb db, Guid assessment) => QueryEligible(db, assessment)
        .Where(member => db.Graders
            .Where(row => row.AssessmentId == assessment && row.MemberId == member.UserId)
            .Select(row => (bool?)row.IsGrader)
            .FirstOrDefault() ?? member.Role == TeamRole.Reviewer)
        .Select(member => member.UserId);

    /// <summary>Returns the members expected to grade: the graders, or curators and owners if there are none.</summary>
    public static async Task<List<Guid>> ListResponsible(InterviewDb db, Guid assessment, CancellationToken cancel)
    {
        var graders = await QueryIds(db, assessment).ToListAsync(cancel);
        if (graders.Count > 0)
        {
            return graders;
        }

        return await QueryEligible(db, assessment).Where(member => member.Role != TeamRole.Reviewer)
            .Select(member => member.UserId).ToListAsync(cancel);
    }

    /// <summary>Queries the assessments for which <c>ListResponsible</c> includes the current member.</summary>
    public static IQueryable<AssessmentRow> QueryAssignedAssessments(TeamContext context)
    {
        var eligible = QueryWithReviewRight(context.Db).Where(member => member.TeamId == context.TeamId);
        var isFallback = context.Role != TeamRole.Reviewer;
        var assignments =
            from assessment in context.QueryAssessments()
            from member in eligible
            where context.Db.Graders
                .Where(row => row.AssessmentId == assessment.Id && row.MemberId == member.UserId)
                .Select(row => (bool?)row.IsGrader)
                .FirstOrDefault() ?? member.Role == TeamRole.Reviewer
            select new { AssessmentId = assessment.Id, member.UserId };
        return context.QueryAssessments().Where(assessment =>
            assignments.Any(row => row.AssessmentId == assessment.Id && row.UserId == context.User)
            || (isFallback && !assignments.Any(row => row.AssessmentId == assessment.Id)));
    }

    /// <summary>Queries the members whose role allows grading.</summary>
    public static IQueryable<MemberRow> QueryEligible(InterviewDb db, Guid assessment) => QueryWithReviewRight(db)
        .Where(member => db.Assessments.Any(
            row => row.Id == assessment && row.TeamId == member.TeamId));

    /// <summary>Determines whether only one team member is allowed to grade.</summary>
    public static async Task<bool> HasSingleGrader(TeamContext context) =>
        await QueryWithReviewRight(context.Db).CountAsync(member => member.TeamId == context.TeamId) < 2;

    /// <summary>
    /// Determines whether the current member grades, and has colleagues whose opinions could sway them.
    /// </summary>
    public static async Task<bool> IsBlindGrader(TeamContext context, Guid assessment, CancellationToken cancel) =>
        context.Role.Allows(TeamRight.Review)
        && await QueryIds(context.Db, assessment).ContainsAsync(context.User, cancel)
        && !await HasSingleGrader(context);

    /// <summary>Determines whether <see cref="IsBlindGrader"/> holds for any member.</summary>
    public static async Task<bool> HasBlindGrader(TeamContext context, Guid assessment, CancellationToken cancel) =>
        await QueryIds(context.Db, assessment).AnyAsync(cancel) && !await HasSingleGrader(context);

    /// <summary>Sets whether a member grades. Returns false if nothing changed.</summary>
    public static async Task<bool> TrySetGrader(InterviewDb db, Guid assessment, Guid member, bool shouldGrade)
    {
        var isGrader = await QueryIds(db, assessment).ContainsAsync(member);
        if (isGrader == shouldGrade)
        {
            return false;
        }

        await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO markers (assessment_id, member_id, marks) VALUES ({assessment}, {member}, {shouldGrade})
            ON CONFLICT (assessment_id, member_id) DO UPDATE SET marks = excluded.marks
            """);
        return true;
    }

    private static IQueryable<MemberRow> QueryWithReviewRight(InterviewDb db)
    {
        var roles = Enum.GetValues<TeamRole>().Where(role => role.Allows(TeamRight.Review)).ToList();
        return db.Members.Where(member => roles.Contains(member.Role));
    }
}
