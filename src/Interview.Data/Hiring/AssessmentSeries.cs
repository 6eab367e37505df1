using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring;

/// <summary>Queries a series: an assessment and those that replaced it after updates that weren't comparable.</summary>
/// <remarks>Each has its own ranking. They share candidate numbers, and only the newest takes invitations.</remarks>
internal static class AssessmentSeries
{
    /// <summary>Queries the IDs in an assessment's series, including its own. Later ones are greater.</summary>
    public static IQueryable<Guid> QuerySeries(this InterviewDb db, Guid assessment) =>
        from named in db.Assessments
        join other in db.Assessments on named.SetId equals other.SetId
        where named.Id == assessment && (other.ReplacedBy ?? other.Id) == (named.ReplacedBy ?? named.Id)
        select other.Id;

    public static IQueryable<CandidateRow> QuerySeriesCandidates(this InterviewDb db, Guid assessment)
    {
        var series = db.QuerySeries(assessment);
        return db.Candidates.Where(row => series.Contains(row.AssessmentId));
    }

    /// <summary>Queries the assessment that takes this one's invitations, which is usually itself.</summary>
    public static IQueryable<AssessmentRow> QueryCurrentAssessment(this TeamContext context, Guid assessment)
    {
        var current = context.QueryAssessment(assessment).Select(row => row.ReplacedBy ?? row.Id);
        return context.QueryAssessments().Where(row => current.Contains(row.Id));
    }

    /// <summary>Queries a set's tests that take invitations, newest first.</summary>
    public static IQueryable<AssessmentRow> QueryOpenTests(this TeamContext context, Guid set) =>
        context.QueryAssessments()
        .Where(row => row.SetId == set && row.ReplacedBy == null && row.Terms.ClosesAt > context.Now)
        .OrderByDescending(row => row.Id);

    /// <summary>Locks the team, and returns the assessment that a new invitation to this one belongs to.</summary>
    public static async Task<Result<Guid>> FindInvitationTarget(this TeamContext context, Guid assessment)
    {
        await context.Lock();
        if (await context.QueryCurrentAssessment(assessment).SingleOrDefaultAsync() is not { } current)
        {
            return new Refusal.NotFound();
        }

        return await context.Db.IsSetArchived(current.SetId) ? new TeamRefusal.SetArchived() : current.Id;
    }

    public static Task<bool> IsSetArchived(this InterviewDb db, Guid set) =>
        db.QuestionSets.AnyAsync(row => row.Id == set && row.IsArchived);
}
