using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Hiring.Webhooks;

/// <summary>Publishes the status changes that no command causes, such as a passed deadline.</summary>
public sealed class InvitationStatusPublisher(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    TimeProvider time,
    ILogger<InvitationStatusPublisher> log)
{
    internal async Task PublishChanges(CancellationToken cancel)
    {
        var now = time.GetNow();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var changed = await InvitationRecord.Query(db, QueryActive(db, now), now)
            .Where(invitation => invitation.Status != invitation.Row.PublishedStatus)
            .Select(invitation => invitation.Row.Id)
            .ToListAsync(cancel);
        foreach (var id in changed)
        {
            await WorkItem.Run(log, id, () => transactions.Run(context => Publish(context, id), cancel), cancel);
        }
    }

    /// <summary>
    /// Queries the invitations whose status can change with time, or with their assessment's closing date.
    /// </summary>
    internal static IQueryable<CandidateRow> QueryActive(InterviewDb db, DateTimeOffset now)
    {
        var open = db.Assessments.Where(row => row.Terms.ClosesAt > now).Select(row => row.Id);
        return db.Candidates.Where(row => row.PublishedStatus == null
            || row.PublishedStatus == InvitationStatus.Invited
            || row.PublishedStatus == InvitationStatus.Undelivered
            || row.PublishedStatus == InvitationStatus.Started
            || (row.PublishedStatus == InvitationStatus.Expired && open.Contains(row.AssessmentId)));
    }

    private Task<Result<Invitation>> Publish(InterviewDb db, Guid id) => InvitationStore.Apply(
        db, db.Candidates.Where(row => row.Id == id), time.GetNow(), invitation => invitation.PublishStatus());
}
