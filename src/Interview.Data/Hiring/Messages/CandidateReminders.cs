using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Hiring.Messages;

/// <summary>Reminds candidates who haven't started two days before their deadline, once for each deadline.</summary>
public sealed class CandidateReminders(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    TimeProvider time,
    ILogger<CandidateReminders> log)
{
    internal static readonly TimeSpan LeadTime = TimeSpan.FromDays(2);

    /// <summary>Determines whether an invitation sent now would precede its reminder by at least a day.</summary>
    public static bool IsEarlyEnough(AssessmentTerms terms, DateTimeOffset now, DateTimeOffset? deadline = null)
    {
        var reminderAt = terms.ClampDeadline(deadline ?? terms.ComputeDeadline(now)) - LeadTime;
        return now.AddDays(1) <= reminderAt;
    }

    /// <summary>Queues the reminders that are due, exactly once across all servers.</summary>
    public async Task EnqueueDue(CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var due = await QueryDue(db, db.Candidates.Where(row => row.AwaitsReminder), time.GetNow())
            .Select(row => row.Id)
            .ToListAsync(cancel);
        foreach (var candidate in due)
        {
            await WorkItem.Run(log, candidate, () => Enqueue(candidate, cancel), cancel);
        }
    }

    /// <summary>Loads a queued reminder, or returns null if it's no longer due.</summary>
    internal static async Task<ReminderEmail?> LoadEmail(
        InterviewDb db, EmailEncryption encryption, Guid candidate, DateTimeOffset now)
    {
        var row = await QueryDue(db, db.Candidates.Where(row => row.Id == candidate), now).SingleOrDefaultAsync();
        if (row is null)
        {
            return null;
        }

        var test = await db.Assessments.SingleAsync(other => other.Id == row.AssessmentId);
        var key = encryption.Unprotect<string>(row.LockedKey);
        return new ReminderEmail(await Addressee.Load(db, test, row, key, CancellationToken.None));
    }

    /// <summary>Queries those who received their invitation, haven't acted on it, and have little time left.</summary>
    private static IQueryable<CandidateRow> QueryDue(
        InterviewDb db, IQueryable<CandidateRow> candidates, DateTimeOffset now)
    {
        var latestDeadline = now + LeadTime;
        var reminding = db.Assessments.Where(row => row.Terms.Reminds && row.Terms.OpensAt <= now);
        var waiting = CandidateInvitations.QueryWaiting(db, candidates)
            .Where(row => row.EmailState == EmailState.Sent && row.Decision == Decision.Open);
        return InvitationRecord.Query(db, waiting, now)
            .Where(invitation => invitation.Deadline > now && invitation.Deadline <= latestDeadline)
            .Where(invitation => reminding.Any(row => row.Id == invitation.Row.AssessmentId))
            .Select(invitation => invitation.Row);
    }

    private Task Enqueue(Guid candidate, CancellationToken cancel) => transactions.Run(async db =>
    {
        // If two servers race, only one updates the row.
        var awaiting = db.Candidates.Where(row => row.Id == candidate && row.AwaitsReminder);
        if (await InvitationStore.ClearReminder(awaiting) == 1)
        {
            db.Emails.Add(
                EmailRow.ForCandidate(candidate, FollowUpEmailKind.Reminder, time.GetNow(), new PendingReminder()));
            await db.SaveChangesAsync();
        }
    }, cancel);
}

/// <summary>The email that reminds a candidate of their deadline.</summary>
public sealed record ReminderEmail(Addressee To) : EmailContent;
