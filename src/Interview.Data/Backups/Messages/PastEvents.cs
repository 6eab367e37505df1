using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Messages;

/// <summary>Publishes the events that time has caused since a backup, if the old database may have done so.</summary>
/// <remarks>
/// Otherwise, <see cref="TimedEvents"/> would publish them again after the restore. <see cref="RestoredDeliveries"/>
/// then keeps them from being sent.
/// </remarks>
internal sealed class PastEvents(InterviewDb db, MessageSnapshot old, DateTimeOffset now)
{
    public async Task Publish()
    {
        await PublishFinishedAttempts();
        await PublishClosedAssessments();
        await PublishResults();
        await CopyNotifiedGroups();
        await PublishStatuses();
    }

    private async Task PublishFinishedAttempts()
    {
        var graceCutoff = now - TypedAnswers.Grace;
        var ended = await (
            from row in db.Candidates
            join session in db.Sessions on row.SessionId equals session.Id
            where !row.IsFinished && (session.FinishedAt != null || session.Deadline <= graceCutoff)
            select new { Candidate = row.Id, Session = session.Id }).ToListAsync();
        foreach (var attempt in ended)
        {
            if (!old.Candidates.TryGetValue(attempt.Candidate, out var latest)
                || latest.FinishedSession == attempt.Session)
            {
                await AttemptCompletion.TryPublish(db, attempt.Session, now);
            }
        }
    }

    private async Task PublishClosedAssessments()
    {
        var closed = await db.Assessments.Where(row => !row.IsClosed && row.Terms.ClosesAt <= now)
            .Select(row => row.Id)
            .ToListAsync();
        foreach (var id in closed.Where(id => old.Assessments.GetValueOrDefault(id) is not { IsClosed: false }))
        {
            await WebhookEvents.PublishClosed(db, id, now);
        }
    }

    private async Task PublishResults()
    {
        foreach (var row in await db.Candidates.Where(row => row.IsFinished && row.ResultDueAt != null).ToListAsync())
        {
            var query = db.Candidates.Where(other => other.Id == row.Id);
            var type = row.NotifiedResult is null ? WebhookEvents.ResultFinal : WebhookEvents.ResultCorrected;
            if (!old.Candidates.TryGetValue(row.Id, out var latest))
            {
                await InvitationStore.SetResultDue(query, FinalResultPublisher.PossiblyPublished);

                // Only a candidate with a published result has events for a tracking system.
                await WebhookEvents.Publish(db, type, row with { NotifiedResult = row.NotifiedResult ?? "" }, now);
            }
            else if (latest.FinishedSession == row.SessionId
                && latest is { NotifiedResult: { } told, IsResultDue: false })
            {
                // The backup may lack answers, and its score must not replace the one that was published.
                await InvitationStore.SetResultDue(query, dueAt: null);
                await InvitationStore.SetPublishedResult(query, told);
                await WebhookEvents.Publish(db, type, row with { NotifiedResult = told }, now);
            }
        }
    }

    /// <summary>Otherwise, the next change to a test would tell tracking systems the same groups again.</summary>
    private async Task CopyNotifiedGroups()
    {
        foreach (var told in old.NotifiedGroups.GroupBy(candidate => candidate.Value, candidate => candidate.Key))
        {
            foreach (var ids in told.Chunk(1000))
            {
                await InvitationStore.SetPublishedGroup(db.Candidates.Where(row => ids.Contains(row.Id)), told.Key);
            }
        }
    }

    private async Task PublishStatuses()
    {
        var changed = await InvitationRecord.Query(db, db.Candidates.Where(row => row.PublishedStatus != null), now)
            .Where(invitation => invitation.Status != invitation.Row.PublishedStatus)
            .Select(invitation => new { invitation.Row.Id, invitation.Status })
            .ToListAsync();
        var published = changed.Where(invitation => MayBePublished(invitation.Id, invitation.Status));
        foreach (var ids in published.Select(invitation => invitation.Id).Chunk(1000))
        {
            var rows = db.Candidates.Where(row => ids.Contains(row.Id));
            await InvitationStore.Apply(db, rows, now, invitation => invitation.PublishStatus());
        }
    }

    private bool MayBePublished(Guid candidate, InvitationStatus status)
    {
        if (old.Candidates.TryGetValue(candidate, out var latest))
        {
            return latest.PublishedStatus == status;
        }

        // The team has to learn that the restore dropped an invitation's email.
        return status != InvitationStatus.Undelivered;
    }
}
