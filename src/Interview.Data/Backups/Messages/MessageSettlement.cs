using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Messages;

/// <summary>Keeps a restored backup from sending a message that was delivered or canceled since it was taken.</summary>
internal sealed class MessageSettlement(InterviewDb db, MessageSnapshot old, HashSet<Guid> backupDeliveries)
{
    /// <summary>Call it before anything changes the backup, because a change can publish events.</summary>
    public static async Task<MessageSettlement> Begin(InterviewDb db, MessageSnapshot old) =>
        new(db, old, await db.Deliveries.Select(row => row.Id).ToHashSetAsync());

    /// <summary>Returns a warning if messages are left unsent that may never have arrived, or else null.</summary>
    public async Task<string?> Complete(DateTimeOffset now)
    {
        // An email's outcome can change its invitation's status, and a status can cause events and notices.
        var emails = new RestoredEmails(db, old);
        var emailCount = await emails.Settle();
        await new RestoredReminders(db, old, now).Settle();
        await new PastEvents(db, old, now).Publish();
        await emails.SettleDigests();
        var eventCount = await new RestoredDeliveries(db, old, backupDeliveries).Settle();
        await RestoredInvitations.Correct(db, old, now);
        if (emailCount + eventCount == 0)
        {
            return null;
        }

        return "Some messages won't be sent, because they may have been delivered or canceled since the backup. "
            + $"Emails: {emailCount}. Webhook and tracker events: {eventCount}. Teams can resend them: invitations "
            + "show as undelivered, decisions as not told, and events as not sent.";
    }
}
