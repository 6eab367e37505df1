using Interview.Data.Emails;
using Interview.Data.Hiring.Messages;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Upgrades;

/// <summary>
/// Has queued reminders and emails about an earlier deadline written when they're sent. Format 9 stored their text,
/// which could be outdated by then, and called both a reminder.
/// </summary>
internal sealed class Step14QueuedEmails(EmailEncryption encryption) : IUpgradeStep
{
    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        var stored = db.Emails.Where(row => row.Later == FollowUpEmailKind.Reminder && row.Details == null);
        foreach (var email in await stored.ToListAsync(cancel))
        {
            var subject = encryption.Unprotect<Email>(email.Locked)?.Subject ?? "";
            var isChange = subject.StartsWith("Earlier deadline", StringComparison.Ordinal);
            var kind = isChange ? FollowUpEmailKind.Change : FollowUpEmailKind.Reminder;
            var pending = isChange ? await CreateChange(db, email, cancel) : new PendingReminder();
            await db.Emails.Where(row => row.Id == email.Id).ExecuteUpdateAsync(
                rows => rows
                    .SetProperty(row => row.Later, kind)
                    .SetProperty(row => row.Details, pending.Serialize())
                    .SetProperty(row => row.Locked, []),
                cancel);
        }
    }

    /// <summary>Format 9 didn't keep the deadline that the candidate knew, only that it was a later one.</summary>
    private static async Task<PendingEmail> CreateChange(InterviewDb db, EmailRow email, CancellationToken cancel)
    {
        var candidate = await db.Candidates.SingleAsync(row => row.Id == email.CandidateId, cancel);
        var test = await db.Assessments.SingleAsync(row => row.Id == candidate.AssessmentId, cancel);
        var current = await Addressee.Load(db, test, candidate, key: null, cancel);
        return new PendingChange(current.Facts with { Deadline = DateTimeOffset.MaxValue });
    }
}
