using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Records;
using Interview.Data.Model;
using Interview.Data.Partners;
using Interview.Data.Reminders;

namespace Interview.Data.Emails;

/// <summary>Loads what a queued email has to say now.</summary>
internal sealed class EmailContentLoader(InterviewDb db, EmailEncryption encryption, DateTimeOffset now)
{
    /// <summary>Returns the email, or null if what it was queued for is no longer true.</summary>
    public async Task<DueEmail?> Load(EmailRow row)
    {
        if (row.ExpiresAt <= now)
        {
            return CreateUnsendable(row);
        }

        if (row.Details is not null)
        {
            return await LoadPending(row, PendingEmail.Deserialize(row.Details));
        }

        if (row.Later == FollowUpEmailKind.Decision)
        {
            return await DecisionMessages.LoadEmail(db, encryption, row, now) is { } decision
                ? new DueEmail(row.Id, decision)
                : null;
        }

        if (row is { CandidateId: { } candidate, Later: null })
        {
            return await CandidateInvitations.LoadEmail(db, encryption, candidate, now) switch
            {
                null => null,
                { To.Key: null } => CreateUnsendable(row),
                var invitation => new DueEmail(row.Id, invitation),
            };
        }

        return encryption.Unprotect<Email>(row.Locked) is { } email
            ? new DueEmail(row.Id, email)
            : CreateUnsendable(row);
    }

    private static DueEmail CreateUnsendable(EmailRow row) => new(row.Id, Content: null);

    private async Task<DueEmail?> LoadPending(EmailRow row, PendingEmail pending)
    {
        var recipient = row.CandidateId ?? row.AccountId!.Value;
        EmailContent? content = pending switch
        {
            PendingReminder => await CandidateReminders.LoadEmail(db, encryption, recipient, now),
            PendingChange change => await InvitationChanges.LoadEmail(db, recipient, change.Before, now),
            PendingMemberInvitation =>
                await InvitationCopies.LoadEmail(db, encryption.Unprotect<InvitedMember>(row.Locked), now),
            PendingDigest digest => await NotificationDigests.LoadDigest(db, digest.TeamId, recipient, digest.Notices),
            PendingDeletionWarning warning => await DeletionWarnings.LoadEmail(db, recipient, warning.Assessment, now),
            PendingReviews => await ReviewReminders.FindRecipient(db, recipient),
            PendingMatch match => await MatchEmails.Load(db, recipient, match, now),
        };
        return content is null ? null : new DueEmail(row.Id, content);
    }
}
