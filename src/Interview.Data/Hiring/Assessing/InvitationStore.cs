using Interview.Data.Emails;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>
/// The only writer of candidates' rows. It runs a command of <see cref="Invitation"/>, and saves the new state, its
/// audit entries, and its events in the caller's transaction.
/// </summary>
internal static partial class InvitationStore
{
    public static async Task Add(InterviewDb db, IReadOnlyList<CandidateRow> rows)
    {
        db.Candidates.AddRange(await CandidateAddresses.MarkShared(db, rows));
        await db.SaveChangesAsync();
        Detach(db);
    }

    /// <summary>Runs a member's command on one of their team's invitations.</summary>
    public static Task<Result<Invitation>> Apply(
        TeamContext member, Guid candidate, Func<Invitation, Result<Invitation>> command) =>
        Apply(member.Db, member.QueryCandidate(candidate), member.Now, command, member);

    /// <summary>Runs a command on every invitation that a query finds.</summary>
    /// <param name="db">The transaction.</param>
    /// <param name="now">The current time.</param>
    /// <param name="command">Returns the next state, or a refusal.</param>
    /// <param name="member">The member who acts, or null if the candidate or the app does.</param>
    /// <returns>The result for the last invitation.</returns>
    public static async Task<Result<Invitation>> Apply(
        InterviewDb db,
        IQueryable<CandidateRow> rows,
        DateTimeOffset now,
        Func<Invitation, Result<Invitation>> command,
        TeamContext? member = null)
    {
        Result<Invitation> result = new Refusal.NotFound();
        var changes = new List<(Invitation Before, CandidateRow After)>();
        foreach (var (team, before) in await LoadForUpdate(db, rows, now))
        {
            result = command(before);
            if (result is Invitation after)
            {
                var row = after.Row with { PublishedStatus = GetStatusToPublish(before, after) };

                // Attach a copy, because SetValues overwrites the tracked row and the original is still needed.
                db.Attach(before.Row with { }).CurrentValues.SetValues(row);
                await DeleteMergedOutages(db, after);
                AddRecords(member ?? new TeamContext(db, row.Id, team, TeamRole.Viewer, now), after);
                await UpdateSession(db, before, after);
                await CancelOutdatedEmails(db, before.Row, row);
                changes.Add((before, row));
            }
        }

        await db.SaveChangesAsync();
        Detach(db);
        await PublishEvents(db, changes, now);
        return result;
    }

    private static async Task<List<(Guid Team, Invitation Invitation)>> LoadForUpdate(
        InterviewDb db, IQueryable<CandidateRow> rows, DateTimeOffset now)
    {
        var sessions = await rows.Select(row => row.SessionId).ToListAsync();
        if (sessions.Count == 0)
        {
            return [];
        }

        // Answers lock their session first, too, so this order avoids deadlocks.
        foreach (var session in sessions.OfType<Guid>().Order())
        {
            await db.LockSession(session);
        }

        await Lock(rows);
        var found = await (
            from row in rows
            join assessment in db.Assessments on row.AssessmentId equals assessment.Id
            from session in db.Sessions.Where(session => session.Id == row.SessionId).DefaultIfEmpty()
            select new { Row = row, Session = session, Assessment = assessment }).AsNoTracking().ToListAsync();
        return found.ConvertAll(item => (
            item.Assessment.TeamId,
            new Invitation(item.Row, item.Session, item.Assessment.Terms, now)
            {
                SetVersion = item.Assessment.GetCurrentVersion(),
            }));
    }

    /// <summary>
    /// Returns the status to publish now. <see cref="InvitationStatusPublisher"/> sends "finished" later, after the
    /// result.
    /// </summary>
    private static InvitationStatus? GetStatusToPublish(Invitation before, Invitation after)
    {
        if (after.Status == before.Status || after.Status == InvitationStatus.Finished)
        {
            return after.Row.PublishedStatus;
        }

        return after.Status;
    }

    /// <summary>
    /// Deletes the earlier entries for an outage. Its time can be given back in parts, and the new entry covers them.
    /// </summary>
    private static async Task DeleteMergedOutages(InterviewDb db, Invitation invitation)
    {
        if (invitation.Evidence is not { Kind: EvidenceKind.Outage } outage)
        {
            return;
        }

        // The duration is rounded to seconds, so stop a second early to stay within the outage.
        var end = outage.At.AddSeconds(outage.Size - 1);
        await db.Evidence
            .Where(row => row.CandidateId == invitation.Row.Id && row.Kind == EvidenceKind.Outage)
            .Where(row => row.At >= outage.At && row.At < end)
            .ExecuteDeleteAsync();
    }

    private static void AddRecords(TeamContext actor, Invitation invitation)
    {
        var row = invitation.Row;
        foreach (var (action, details) in invitation.AuditEntries)
        {
            actor.AddAuditEntry(action, row.Id, details with { Assessment = row.AssessmentId, Candidate = row.Number });
        }

        if (invitation.Evidence is { } evidence)
        {
            actor.Db.Evidence.Add(EvidenceRow.Create(row.Id, evidence.Kind, evidence.Size, evidence.At));
        }
    }

    /// <summary>Saves an existing session's clock and owner. The caller writes a new one, with its questions.</summary>
    private static async Task UpdateSession(InterviewDb db, Invitation before, Invitation after)
    {
        if (before.Session is not { } session)
        {
            return;
        }

        if (after.Session != session)
        {
            await db.SaveClock(after.Session!);
        }

        if (after.Row.LearnerId is { } learner && learner != before.Row.LearnerId)
        {
            db.MarkLearnerChanged(learner);
            db.Users.Add(new UserRow { Id = learner, CreatedAt = session.StartedAt });
            await db.SaveChangesAsync();
            await db.Attempts.Where(row => row.SessionId == session.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.UserId, learner));
            await db.Sessions.Where(row => row.Id == session.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.UserId, learner));
            await db.Users.Where(row => row.Id == session.UserId).ExecuteDeleteAsync();
        }
    }

    private static async Task CancelOutdatedEmails(InterviewDb db, CandidateRow before, CandidateRow after)
    {
        var isLinkReplaced = after.KeyHash != before.KeyHash;
        if (isLinkReplaced || after.SessionId != before.SessionId)
        {
            // An email without a follow-up kind is the invitation itself.
            await db.Emails.Where(row => row.CandidateId == after.Id)
                .Where(row => row.Later == FollowUpEmailKind.Reminder
                    || row.Later == FollowUpEmailKind.Change
                    || (isLinkReplaced && row.Later == null))
                .ExecuteDeleteAsync();
        }
    }

    private static async Task PublishEvents(
        InterviewDb db, List<(Invitation Before, CandidateRow After)> changes, DateTimeOffset now)
    {
        foreach (var (_, row) in changes.Where(change => change.After.IsFinished && !change.Before.Row.IsFinished))
        {
            await WebhookEvents.Publish(db, WebhookEvents.CandidateFinished, row, now);
            await TeamNotifications.NotifyFinished(db, row.Id, now);
        }

        // A new link can restart the days to start, without a new status that would tell a tracking system.
        var renewed = changes.Where(change => change.After.KeyHash != change.Before.Row.KeyHash
            && change.After.Deadline != change.Before.Row.Deadline
            && !HasNewStatus(change.Before, change.After));
        await WebhookEvents.NotifyTrackersOfDeadlines(db, renewed.Select(change => change.After), now);

        var updated = changes.Where(change => HasNewStatus(change.Before, change.After)).Select(change => change.After);
        foreach (var rows in updated.GroupBy(row => row.AssessmentId))
        {
            await WebhookEvents.PublishStatuses(db, rows.Key, rows, now);
            await TeamNotifications.NotifyStatuses(db, rows.Key, rows, now);
        }
    }

    private static bool HasNewStatus(Invitation before, CandidateRow after)
    {
        // After an upgrade, don't publish old invitations' existing statuses, unless a tracking system is waiting.
        var isTrackerWaiting = after is { Tracker: not null, NotifiedResult: null };
        var isBackfill =
            before.Row.PublishedStatus is null && after.PublishedStatus == before.Status && !isTrackerWaiting;
        return after.PublishedStatus != before.Row.PublishedStatus && !after.IsColleague && !isBackfill;
    }

    /// <summary>Lets a later command in the same transaction attach the rows again.</summary>
    private static void Detach(InterviewDb db)
    {
        foreach (var entry in db.ChangeTracker.Entries<CandidateRow>().ToList())
        {
            entry.State = EntityState.Detached;
        }
    }
}
