using System.Text.Json;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Members;

/// <summary>Replaces one account with another in all of its current and former teams.</summary>
/// <remarks>
/// If both accounts graded the same attempt or estimated the same question, both rows are kept, and the merged
/// account's row counts like a deleted account's. A merge therefore never changes a score.
/// </remarks>
internal static class MemberMerge
{
    public static async Task Move(InterviewDb db, Guid from, Guid to)
    {
        var memberships = await db.Members
            .Where(row => row.UserId == from)
            .OrderBy(row => row.TeamId)
            .ToListAsync();
        foreach (var member in memberships)
        {
            await TeamContext.Lock(db, member.TeamId);
            await MoveMembership(db, member.TeamId, from, to);
        }

        await MoveRecords(db, from, to);
    }

    private static async Task MoveRecords(InterviewDb db, Guid from, Guid to)
    {
        await ReplaceUserId(db.AuditEntries, nameof(AuditEntryRow.By));
        await ReplaceUserId(db.AuditEntries, nameof(AuditEntryRow.Subject));
        await ReplaceUserId(db.TeamQuestionEvents, nameof(TeamQuestionEventRow.By));
        await ReplaceUserId(db.Decisions, nameof(DecisionRow.By));
        await ReplaceUserId(db.InterviewDecisions, nameof(InterviewDecisionRow.By));
        await db.QuestionSets.Where(row => row.ChangedBy == from)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ChangedBy, to));

        // Where the target account has its own row for the same thing, the other row keeps the old ID.
        await ReplaceUserId(
            db.ApiAnswers.Where(row => !db.ApiAnswers.Any(own => own.By == to && own.RequestHash == row.RequestHash)),
            nameof(ApiAnswerRow.By));
        await ReplaceUserId(
            db.Graders.Where(row => !db.Graders.Any(own => own.MemberId == to && own.AssessmentId == row.AssessmentId)),
            nameof(GraderRow.MemberId));
        await ReplaceUserId(
            db.Reviews.Where(row => !db.Reviews.Any(own => own.ReviewerId == to && own.CandidateId == row.CandidateId)),
            nameof(ReviewRow.ReviewerId));
        await ReplaceUserId(
            db.Scorecards.Where(
                row => !db.Scorecards.Any(own => own.MemberId == to && own.InterviewId == row.InterviewId)),
            nameof(ScorecardRow.MemberId));
        await ReplaceUserId(
            db.PanelMembers.Where(
                row => !db.PanelMembers.Any(own => own.MemberId == to && own.InterviewId == row.InterviewId)),
            nameof(PanelMemberRow.MemberId));
        await db.LiveInterviews.Where(row => row.CreatedBy == from)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.CreatedBy, to));
        await ReplaceUserId(
            db.Estimates.Where(row => !db.Estimates.Any(
                own => own.MemberId == to && own.AssessmentId == row.AssessmentId && own.Slot == row.Slot)),
            nameof(EstimateRow.MemberId));

        Task ReplaceUserId<T>(IQueryable<T> table, string column)
            where T : class => table.Where(row => EF.Property<Guid>(row, column) == from)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => EF.Property<Guid>(row, column), to));
    }

    /// <summary>
    /// Moves a membership. If both accounts are members, keeps the higher role and their combined access.
    /// </summary>
    private static async Task MoveMembership(InterviewDb db, Guid teamId, Guid from, Guid to)
    {
        var members = db.Members.Where(row => row.TeamId == teamId);
        var both = await members.Where(row => row.UserId == from || row.UserId == to).ToListAsync();
        var source = both.Find(row => row.UserId == from);
        if (source is null)
        {
            return; // removed meanwhile
        }

        if (both.Count == 1)
        {
            db.Members.Add(TeamStore.CreateMemberRow(teamId, to, source.Role, source.JoinedAt));
            await db.SaveChangesAsync();
        }

        var role = both.Max(row => row.Role);

        // Only viewers are limited to a list of assessments. For other roles, the list is ignored.
        var assessmentsJson = role == TeamRole.Viewer ? CombineVisibleAssessments(both) : ViewerAccess.EmptyJson;
        await members.Where(row => row.UserId == to).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.Role, role)
            .SetProperty(row => row.Assessments, assessmentsJson)
            .SetProperty(row => row.Wanted, row => row.Wanted ?? source.Wanted));
        await db.Notices.Where(row => row.TeamId == teamId && row.UserId == from)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.UserId, to));
        await members.Where(row => row.UserId == from).ExecuteDeleteAsync();
    }

    /// <summary>Returns the assessments that any of the viewers can see, as JSON, or null for all.</summary>
    private static string? CombineVisibleAssessments(List<MemberRow> viewers)
    {
        var visibleIds = viewers.ConvertAll(ViewerAccess.GetVisibleIds);
        if (visibleIds.Contains(null))
        {
            return null;
        }

        return JsonSerializer.Serialize(visibleIds.SelectMany(ids => ids!).Distinct().Order());
    }
}
