using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Hiring.Messages;

/// <summary>Reminds candidates who haven't started, once, two days before their deadline.</summary>
public sealed class CandidateReminders(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    TimeProvider time,
    EmailQueue emails,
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
    /// <returns>The number of reminders queued.</returns>
    public async Task<int> SendDue(Func<Addressee, Email> write, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        var sent = 0;
        var latestDeadline = now + LeadTime;
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var reminding = db.Assessments.Where(row => row.Terms.Reminds && row.Terms.OpensAt <= now);
        var due = await InvitationRecord.Query(db, QueryAwaitingReminder(db), now)
            .Where(invitation => invitation.Deadline > now && invitation.Deadline <= latestDeadline)
            .Where(invitation => reminding.Any(row => row.Id == invitation.Row.AssessmentId))
            .ToListAsync(cancel);
        foreach (var invitation in due)
        {
            await WorkItem.Run(log, invitation.Row.Id, () => Remind(invitation.Row, invitation.Deadline), cancel);
        }

        return sent;

        async Task Remind(CandidateRow row, DateTimeOffset deadline)
        {
            var assessment = await db.Assessments.SingleAsync(other => other.Id == row.AssessmentId, cancel);
            var addressee = await Addressee.Load(db, assessment, row, emails.UnprotectKey(row.LockedKey), cancel);
            var email = emails.Protect(write(addressee));
            if (await TryEnqueue(row, email, deadline, cancel))
            {
                sent++;
            }
        }
    }

    /// <summary>Queries the candidates who received their invitation but haven't acted on it.</summary>
    private static IQueryable<CandidateRow> QueryAwaitingReminder(InterviewDb db) => db.Candidates.Where(row =>
        row.AwaitsReminder
        && row.SessionId == null
        && row.EmailState == EmailState.Sent
        && row.Email != null
        && row.DeletionAskedAt == null
        && row.Decision == Decision.Open);

    private Task<bool> TryEnqueue(
        CandidateRow candidate, byte[] email, DateTimeOffset deadline, CancellationToken cancel) =>
        transactions.Run(async db =>
        {
            var id = candidate.Id;
            var hash = candidate.KeyHash;
            var now = time.GetNow();
            var unchanged = QueryAwaitingReminder(db).Where(row => row.Id == id && row.KeyHash == hash);
            var cleared = await InvitationStore.ClearReminder(unchanged);
            if (cleared == 0)
            {
                return false;
            }

            db.Emails.Add(
                EmailQueue.CreateRow(email, now, deadline - now, candidate: id, later: FollowUpEmailKind.Reminder));
            await db.SaveChangesAsync();
            return true;
        }, cancel);
}
