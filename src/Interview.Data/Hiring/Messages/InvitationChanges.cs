using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Tells candidates who haven't started when the <see cref="InvitationFacts"/> change.</summary>
/// <remarks>
/// A candidate has at most one such email in the queue, which remembers what they knew before. It's written when it's
/// sent, so it covers every change until then, and it's dropped if those changes cancel out.
/// </remarks>
internal static class InvitationChanges
{
    /// <summary>Runs a member's command, and emails the candidates whose invitation was emailed.</summary>
    /// <param name="invited">The candidates whom the command may affect.</param>
    public static async Task<Result<List<SavedInvitationChange>>> Apply(
        TeamContext context, IQueryable<CandidateRow> invited, bool canEmail, Func<Task<Result<Done>>> command)
    {
        var db = context.Db;
        var before = await LoadFacts(db, invited);
        var result = await command();
        if (result is Refusal refusal)
        {
            return refusal;
        }

        var changes = await PublishChanges(db, invited, before, context.Now);
        if (changes.Count == 0)
        {
            return new List<SavedInvitationChange>();
        }

        var emailed = canEmail ? changes.FindAll(HasEmailedInvitation) : [];
        var unqueued = await ListUnqueued(db, emailed);
        if (unqueued.Count > 0 && !await InvitationEmails.TryReserveQuota(context, unqueued.Count))
        {
            emailed = [.. emailed.Except(unqueued)];
            unqueued = [];
        }

        await Enqueue(db, unqueued, context.Now);
        await RenewQueued(db, emailed, context.Now);
        await RescheduleReminders(db, emailed, context.Now);
        var emailedIds = emailed.Select(changed => changed.Row.Id).ToHashSet();
        return changes.ConvertAll(changed =>
            new SavedInvitationChange(changed.Change, emailedIds.Contains(changed.Row.Id)));
    }

    /// <summary>Does the same for a command that can change the time limit of a set's tests.</summary>
    public static Task ApplyToSet(TeamContext context, Guid set, Func<Task> command)
    {
        var tests = context.QueryAssessments().Where(row => row.SetId == set).Select(row => row.Id);
        var invited = context.Db.Candidates.Where(row => tests.Contains(row.AssessmentId));
        return Apply(context, invited, canEmail: true, async () =>
        {
            await command();
            return new Done();
        });
    }

    /// <summary>Does the same for a change that the app makes itself, such as making up for an outage.</summary>
    public static async Task Apply(
        InterviewDb db, IQueryable<CandidateRow> invited, DateTimeOffset now, Func<Task> command)
    {
        var before = await LoadFacts(db, invited);
        await command();
        if (before.Count == 0)
        {
            return;
        }

        var ids = before.Keys.ToList();
        var changes = await PublishChanges(db, db.Candidates.Where(row => ids.Contains(row.Id)), before, now);
        await Enqueue(db, await ListUnqueued(db, changes.FindAll(HasEmailedInvitation)), now);
    }

    /// <summary>Loads what a candidate has to be told, or returns null if they know it or can't use it.</summary>
    public static async Task<InvitationChange?> LoadEmail(
        InterviewDb db, Guid candidate, InvitationFacts before, DateTimeOffset now)
    {
        var waiting = await LoadWaiting(
            db, db.Candidates.Where(row => row.Id == candidate && row.EmailState == EmailState.Sent));
        return waiting is [var (_, to)] && to.Facts.IsNewsAfter(before, now) ? new InvitationChange(to, before) : null;
    }

    /// <summary>Records what a candidate knows, and queues a correction if the facts have changed meanwhile.</summary>
    /// <param name="known">What the email that was just sent or canceled leaves them with.</param>
    public static async Task CorrectIfOutdated(
        InterviewDb db, Guid candidate, InvitationFacts known, DateTimeOffset now)
    {
        var details = new PendingChange(known).Serialize();
        var queuedCount = await QueryQueued(db).Where(row => row.CandidateId == candidate)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Details, details));
        if (queuedCount > 0 || await LoadEmail(db, candidate, known, now) is null)
        {
            return;
        }

        // No quota counts this email, so it waits. That limits how many a stream of changes can cause.
        db.Emails.Add(CreateRow(candidate, known, now) with { DueAt = now + EmailQueue.Lease });
        await db.SaveChangesAsync();
    }

    /// <summary>Loads every invitation of the site that can still be started, by candidate.</summary>
    public static async Task<Dictionary<Guid, ToldInvitation>> LoadTold(InterviewDb db)
    {
        var queued = (await QueryQueued(db).Select(row => new { row.CandidateId, row.Details }).ToListAsync())
            .ToLookup(row => row.CandidateId, row => ((PendingChange)PendingEmail.Deserialize(row.Details!)).Before);
        return (await LoadWaiting(db, db.Candidates)).ToDictionary(
            person => person.Row.Id,
            person => new ToldInvitation(
                person.Row, person.To.Facts, Known: queued[person.Row.Id].FirstOrDefault(person.To.Facts)));
    }

    private static IQueryable<EmailRow> QueryQueued(InterviewDb db) =>
        db.Emails.Where(row => row.Later == FollowUpEmailKind.Change);

    private static bool HasEmailedInvitation(Changed changed) =>
        changed.Row.EmailState is EmailState.Waiting or EmailState.Delayed or EmailState.Sent;

    private static EmailRow CreateRow(Guid candidate, InvitationFacts before, DateTimeOffset now) =>
        EmailRow.ForCandidate(candidate, FollowUpEmailKind.Change, now, new PendingChange(before));

    private static async Task<List<(CandidateRow Row, Addressee To)>> LoadWaiting(
        InterviewDb db, IQueryable<CandidateRow> invited)
    {
        var rows = await CandidateInvitations.QueryWaiting(db, invited).OrderBy(row => row.Number).ToListAsync();
        var people = new List<(CandidateRow, Addressee)>();
        foreach (var candidates in rows.GroupBy(row => row.AssessmentId))
        {
            var test = await db.Assessments.SingleAsync(row => row.Id == candidates.Key);
            var team = await Addressee.LoadTeamName(db, test, CancellationToken.None);
            people.AddRange(candidates.Select(row => (row, Addressee.Of(team, test.Terms, row, key: null))));
        }

        return people;
    }

    private static async Task<Dictionary<Guid, InvitationFacts>> LoadFacts(
        InterviewDb db, IQueryable<CandidateRow> invited) =>
        (await LoadWaiting(db, invited)).ToDictionary(person => person.Row.Id, person => person.To.Facts);

    /// <summary>Lists the changes, and tells tracking systems about new deadlines, which they show.</summary>
    private static async Task<List<Changed>> PublishChanges(
        InterviewDb db, IQueryable<CandidateRow> invited, Dictionary<Guid, InvitationFacts> before, DateTimeOffset now)
    {
        // A sender takes the same lock to record an email. So either it sees this change, or we see its email.
        await InvitationStore.Lock(invited.Where(row => row.SessionId == null));
        var changes = new List<Changed>();
        foreach (var (row, to) in await LoadWaiting(db, invited))
        {
            if (before.TryGetValue(row.Id, out var known) && to.Facts.IsNewsAfter(known, now))
            {
                changes.Add(new Changed(row, new InvitationChange(to, known)));
            }
        }

        var rescheduled = changes.Where(changed => changed.HasNewDeadline).Select(changed => changed.Row);
        await WebhookEvents.NotifyTrackersOfDeadlines(db, rescheduled, now);
        return changes;
    }

    /// <summary>Lists those who need a new email. One that's still in the queue will have the new facts.</summary>
    /// <remarks>An invitation in the team's own words may not state them, so the change follows it.</remarks>
    private static async Task<List<Changed>> ListUnqueued(InterviewDb db, List<Changed> emailed)
    {
        var uninformed = emailed.FindAll(changed =>
            changed.Row.EmailState == EmailState.Sent || changed.Change.To.Terms.EmailText.Length > 0);
        var ids = uninformed.ConvertAll(changed => changed.Row.Id);
        var queued = await QueryQueued(db).Select(row => row.CandidateId!.Value).Where(id => ids.Contains(id))
            .ToHashSetAsync();
        return uninformed.FindAll(changed => !queued.Contains(changed.Row.Id));
    }

    private static Task<int> Enqueue(InterviewDb db, List<Changed> changes, DateTimeOffset now)
    {
        db.Emails.AddRange(changes.Select(changed => CreateRow(changed.Row.Id, changed.Change.Before, now)));
        return db.SaveChangesAsync();
    }

    /// <summary>An email that's already waiting covers this change too, so it gets the full time again.</summary>
    private static Task<int> RenewQueued(InterviewDb db, List<Changed> emailed, DateTimeOffset now)
    {
        var ids = emailed.ConvertAll(changed => changed.Row.Id);
        return QueryQueued(db).Where(row => ids.Contains(row.CandidateId!.Value))
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ExpiresAt, now + EmailQueue.MaxLifetime));
    }

    /// <summary>A new deadline gets its own reminder, unless that would arrive right after this email.</summary>
    private static async Task RescheduleReminders(InterviewDb db, List<Changed> emailed, DateTimeOffset now)
    {
        var byHasTime = emailed.ToLookup(changed =>
            CandidateReminders.IsEarlyEnough(changed.Change.To.Terms, now, changed.Change.To.Facts.Deadline));
        await InvitationStore.AwaitReminder(Query(byHasTime[true].Where(changed => changed.HasNewDeadline)));
        await InvitationStore.ClearReminder(Query(byHasTime[false]));

        IQueryable<CandidateRow> Query(IEnumerable<Changed> changes)
        {
            var ids = changes.Select(changed => changed.Row.Id).ToList();
            return db.Candidates.Where(row => ids.Contains(row.Id));
        }
    }

    private sealed record Changed(CandidateRow Row, InvitationChange Change)
    {
        public bool HasNewDeadline => Change.To.Facts.Deadline != Change.Before.Deadline;
    }
}
