using Interview.Data.Emails;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Records;
using Interview.Data.Partners;
using Interview.Data.Reminders;
using Interview.Web.Accounts.Emails;
using Interview.Web.Hiring.Assessing;
using Interview.Web.Hiring.Deciding;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Hiring.Members;
using Interview.Web.Hiring.Messages;
using Interview.Web.Hiring.Records;
using Interview.Web.Interviews.Partners;
using Interview.Web.Shared.Configuration;
using Interview.Web.Study.Reminders;

namespace Interview.Web.Site.Hosting;

/// <summary>Has each kind of email written by the feature that it belongs to.</summary>
internal sealed class EmailWriter(DigestEmails digests, ReviewEmails reviews, SiteUrl site, TimeProvider time)
    : IEmailWriter
{
    /// <inheritdoc/>
    public async Task<Email?> Write(EmailContent content, CancellationToken cancel)
    {
        // These emails link to the site. Its address can be missing only if the settings changed while they waited.
        if (site.Address is not { } address)
        {
            return content as Email;
        }

        return content switch
        {
            Email finished => finished,
            InvitationEmail invitation =>
                CandidateEmails.BuildInvitation(invitation, GetLink(invitation.To)!, time.GetUtcNow()),
            ReminderEmail reminder => CandidateEmails.BuildReminder(reminder.To, GetLink(reminder.To)),
            InvitationChange change => InvitationChangeEmails.Build(change, time.GetUtcNow()),
            DecisionEmail decision => DecisionEmails.Build(decision.To, decision.Message, GetLink(decision.To)),
            MemberInvitationEmail invitation => MemberEmails.BuildInvitation(invitation, address),
            Digest digest => await digests.Build(digest, cancel),
            DeletionEmail deletion => DeletionEmails.Build(deletion, address),
            Reminder reminder => await reviews.Build(reminder, cancel),
            MatchNotification notification => PartnerEmails.Build(notification, address),
        };

        string? GetLink(Addressee to) =>
            to.Key is null ? null : new Uri(address, AssessmentEndpoints.GetUrl(to.Key)).AbsoluteUri;
    }
}
