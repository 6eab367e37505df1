using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Queues notifications for members in the same transaction as the event.</summary>
internal static class TeamNotifications
{
    private const NoticeKinds RoutineKinds =
        NoticeKinds.Finished | NoticeKinds.MarksDue | NoticeKinds.Expired | NoticeKinds.Withdrew;

    /// <summary>How long candidate notifications are batched after an email, since there can be hundreds.</summary>
    private static readonly TimeSpan CandidateDigestInterval = TimeSpan.FromHours(4);

    /// <summary>The batching interval for work that blocks a colleague or a candidate.</summary>
    private static readonly TimeSpan UrgentDigestInterval = TimeSpan.FromMinutes(10);

    /// <summary>Reports a finished attempt. Colleagues' attempts are ignored.</summary>
    public static async Task NotifyFinished(InterviewDb db, Guid candidate, DateTimeOffset now)
    {
        var assessment = await db.Candidates.Where(row => row.Id == candidate && !row.IsColleague)
            .Join(db.Assessments, row => row.AssessmentId, row => row.Id, (_, row) => row)
            .SingleOrDefaultAsync();
        if (assessment is not null)
        {
            var members = await QueryMembers(db, assessment.TeamId).ToListAsync();
            Add(db, members, NoticeKinds.Finished, assessment.Id, now);
            var graderIds = await Graders.ListResponsible(db, assessment.Id, CancellationToken.None);
            var graders = members.FindAll(member => graderIds.Contains(member.UserId));
            Add(db, graders, NoticeKinds.MarksDue, assessment.Id, now);
            await db.SaveChangesAsync();
        }
    }

    /// <summary>Reports invitations that failed or expired, and candidates who withdrew.</summary>
    public static async Task NotifyStatuses(
        InterviewDb db, Guid assessmentId, IEnumerable<CandidateRow> candidates, DateTimeOffset now)
    {
        var kinds = candidates.Select(GetStatusNotice).Where(kind => kind != NoticeKinds.None).ToList();
        if (kinds.Count > 0)
        {
            var assessment = await db.Assessments.SingleAsync(row => row.Id == assessmentId);
            var members = await QueryMembers(db, assessment.TeamId).ToListAsync();
            foreach (var kind in kinds)
            {
                Add(db, members, kind, assessmentId, now);
            }

            await db.SaveChangesAsync();
        }
    }

    /// <summary>Notifies members of answers to grade, because they were assigned or two reviewers disagree.</summary>
    public static async Task NotifyGradesDue(TeamContext context, Guid assessment, List<Guid> graders)
    {
        var members = await QueryMembers(context.Db, context.TeamId)
            .Where(row => graders.Contains(row.UserId) && row.UserId != context.User).ToListAsync();
        Add(context.Db, members, NoticeKinds.MarksDue, assessment, context.Now);
        await context.Db.SaveChangesAsync();
    }

    /// <summary>Reports a member's workflow step on a question or question set.</summary>
    public static async Task NotifyStep(TeamContext context, Guid questionId, ReviewStep step)
    {
        if (step is ReviewStep.SentToReview or ReviewStep.SentBack)
        {
            var kind = step == ReviewStep.SentBack ? NoticeKinds.ChangesWanted : NoticeKinds.ApprovalDue;
            await NotifyOthers(context, kind, questionId);
        }
    }

    /// <summary>
    /// Notifies everyone but the current member. Whether it's still pending for each is checked at send time.
    /// </summary>
    public static async Task NotifyOthers(TeamContext context, NoticeKinds kind, Guid subject)
    {
        var others = await QueryMembers(context.Db, context.TeamId).Where(row => row.UserId != context.User)
            .ToListAsync();
        Add(context.Db, others, kind, subject, context.Now);
        await context.Db.SaveChangesAsync();
    }

    /// <summary>Returns when to notify a member, given the time of their last email.</summary>
    public static DateTimeOffset ComputeDueTime(NoticeKinds kind, DateTimeOffset? lastSentAt, DateTimeOffset now)
    {
        if (lastSentAt is null)
        {
            return now;
        }

        var interval = RoutineKinds.HasFlag(kind) ? CandidateDigestInterval : UrgentDigestInterval;
        return lastSentAt.Value + interval;
    }

    private static NoticeKinds GetStatusNotice(CandidateRow candidate) => candidate.PublishedStatus switch
    {
        InvitationStatus.Undelivered => NoticeKinds.Undelivered,
        InvitationStatus.Expired => NoticeKinds.Expired,
        InvitationStatus.Withdrawn when candidate.Name is null => NoticeKinds.Withdrew,
        _ => NoticeKinds.None,
    };

    private static IQueryable<MemberRow> QueryMembers(InterviewDb db, Guid teamId) =>
        db.Members.Where(row => row.TeamId == teamId);

    private static void Add(InterviewDb db, List<MemberRow> members, NoticeKinds kind, Guid subject, DateTimeOffset now)
    {
        var subscribers = members.Where(member => NotificationPreferences.GetSubscriptions(member).HasFlag(kind));
        db.Notices.AddRange(subscribers.Select(member => new NoticeRow
        {
            TeamId = member.TeamId,
            UserId = member.UserId,
            Id = Guid.CreateVersion7(now),
            Kind = kind,
            Subject = subject,
            DueAt = ComputeDueTime(kind, member.NotifiedAt, now),
        }));
    }
}
