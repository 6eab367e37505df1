using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring;

/// <summary>Queries scoped to the rows that the current member may see in their team.</summary>
internal static class TeamQueries
{
    /// <summary>Queries the timed assessments that the member can see.</summary>
    public static IQueryable<AssessmentRow> QueryAssessments(this TeamContext context) =>
        context.QueryAllAssessments().Where(row => !row.IsInterviewOnly);

    /// <summary>Queries the assessments that the member can see, including interview-only ones.</summary>
    public static IQueryable<AssessmentRow> QueryAllAssessments(this TeamContext context)
    {
        var teamId = context.TeamId;
        var own = context.Db.Assessments.Where(row => row.TeamId == teamId);
        return context.VisibleAssessments is { } visible ? own.Where(row => visible.Contains(row.Id)) : own;
    }

    /// <summary>Queries one assessment.</summary>
    public static IQueryable<AssessmentRow> QueryAssessment(this TeamContext context, Guid id) =>
        context.QueryAssessments().Where(row => row.Id == id);

    /// <summary>Queries the question sets. Viewers who are restricted to specific assessments see none.</summary>
    public static IQueryable<QuestionSetRow> QuerySets(this TeamContext context)
    {
        var teamId = context.TeamId;
        var seesAll = context.VisibleAssessments is null;
        return context.Db.QuestionSets.Where(row => seesAll && row.TeamId == teamId);
    }

    /// <summary>Queries one candidate.</summary>
    public static IQueryable<CandidateRow> QueryCandidate(this TeamContext context, Guid id)
    {
        var visibleAssessments = context.QueryAllAssessments();
        return context.Db.Candidates.Where(
            row => row.Id == id && visibleAssessments.Any(assessmentRow => assessmentRow.Id == row.AssessmentId));
    }

    /// <summary>Queries all of the team's candidates, including those that the member can't see.</summary>
    public static IQueryable<CandidateRow> QueryTeamCandidates(this TeamContext context)
    {
        var teamId = context.TeamId;
        var own = context.Db.Assessments.Where(row => row.TeamId == teamId).Select(row => row.Id);
        return context.Db.Candidates.Where(row => own.Contains(row.AssessmentId));
    }

    /// <summary>Queries the live interviews of the candidates that the member can see, and their own.</summary>
    /// <remarks>Frozen interviews are left out, because they have no set, scorecards, or decision.</remarks>
    public static IQueryable<LiveInterviewRow> QueryInterviews(this TeamContext context)
    {
        var user = context.User;
        var teamCandidates = context.QueryTeamCandidates();
        var interviews = context.Db.LiveInterviews
            .Where(row => row.FrozenReport == null && teamCandidates.Any(candidate => candidate.Id == row.CandidateId));
        if (context.VisibleAssessments is not { } visible)
        {
            return interviews;
        }

        var visibleCandidates = teamCandidates.Where(candidate => visible.Contains(candidate.AssessmentId));
        return interviews.Where(row => visibleCandidates.Any(candidate => candidate.Id == row.CandidateId)
            || context.Db.PanelMembers.Any(member => member.InterviewId == row.Id && member.MemberId == user));
    }

    /// <summary>Queries the candidate whose link has this secret.</summary>
    public static IQueryable<CandidateRow> QueryCandidateByLink(this InterviewDb db, string key)
    {
        var hash = LinkKey.Hash(key);
        return db.Candidates.Where(row => row.KeyHash == hash);
    }

    /// <summary>Loads the questions for a candidate who starts now.</summary>
    public static Task<SetSnapshot> LoadSet(InterviewDb db, AssessmentRow assessment, CancellationToken cancel) =>
        LoadVersion(db, assessment.SetId, assessment.GetCurrentVersion(), cancel);

    public static async Task<SetSnapshot> LoadVersion(InterviewDb db, Guid set, int number, CancellationToken cancel) =>
        SetSnapshot.Deserialize(await db.SetVersions
            .Where(version => version.SetId == set && version.Number == number)
            .Select(version => version.Frozen)
            .SingleAsync(cancel));

    /// <summary>Returns the next candidate number, reserved until the transaction ends.</summary>
    public static async Task<int> ReserveNextNumber(InterviewDb db, Guid assessment)
    {
        // An update that changes nothing locks the assessment.
        await db.Assessments.Where(row => row.Id == assessment)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Version, row => row.Version));
        var series = db.QuerySeries(assessment);
        var highestExisting = await db.Candidates
            .Where(row => series.Contains(row.AssessmentId)).MaxAsync(row => (int?)row.Number);

        // The audit log refers to deleted candidates by number, so don't reuse their numbers.
        var highestLogged = await db.AuditEntries
            .Where(row => series.Contains(row.AssessmentId!.Value)).MaxAsync(row => row.CandidateNumber);
        return 1 + Math.Max(highestExisting ?? 0, highestLogged ?? 0);
    }
}
