using Interview.Data.Hiring.Messages;
using Interview.Web.Accounts.Emails;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Hiring.Messages;

/// <summary>Sends teams' background emails: digests for members, and reminders for candidates.</summary>
internal sealed class TeamEmails(
    NotificationDigests digests, CandidateReminders reminders, DigestEmails news, EmailOutbox outbox, SiteUrl site)
{
    /// <summary>Whether a mail server and the site's URL are both configured.</summary>
    public bool CanSend => outbox.HasMailServer && site.Address is not null;

    /// <summary>
    /// Queues the due emails. If email isn't available, discards notifications so that they don't accumulate.
    /// </summary>
    public async Task SendDue(CancellationToken cancel)
    {
        await digests.EnqueueDue(async digest => CanSend && await news.Build(digest, cancel) is not null, cancel);
        if (CanSend)
        {
            await reminders.EnqueueDue(cancel);
            outbox.Signal();
        }
    }
}
