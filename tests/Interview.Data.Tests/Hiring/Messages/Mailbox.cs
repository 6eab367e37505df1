using Interview.Data.Emails;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Records;
using Interview.Data.Partners;
using Interview.Data.Reminders;
using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Hiring.Messages;

/// <summary>A fake mail server that accepts every email.</summary>
internal static class Mailbox
{
    /// <summary>Sends all emails that are due, and returns each with its kind as the subject.</summary>
    public static async Task<List<Email>> Delivers(this Database database, EmailState state = EmailState.Sent) =>
        (await database.DeliversContents(state)).ConvertAll(Summarize);

    /// <summary>Sends all emails that are due, and returns what those of one kind are written from.</summary>
    public static async Task<List<T>> Delivers<T>(this Database database) =>
        [.. (await database.DeliversContents(EmailState.Sent)).OfType<T>()];

    public static Email Summarize(this EmailContent content) => content switch
    {
        Email email => email,
        InvitationEmail(var to, _) => new(to.Person.Email, "Invitation", to.Key!),
        ReminderEmail(var to) => new(to.Person.Email, "Reminder", to.Key ?? ""),
        InvitationChange(var to, _) => new(to.Person.Email, "Change", $"{to.Facts.Deadline:O}"),
        DecisionEmail(var to, var message) => new(to.Person.Email, message, to.Key ?? ""),
        MemberInvitationEmail invitation => new(invitation.Address, "Join", invitation.Key),
        Digest digest => new(digest.Address, "Digest", ""),
        DeletionEmail deletion => new(deletion.Address, "Deletion", ""),
        Reminder reminder => new(reminder.Email, "Reviews", $"{reminder.User}"),
        MatchNotification match => new(match.Email, "Match", $"{match.News}"),
    };

    private static async Task<List<EmailContent>> DeliversContents(this Database database, EmailState state)
    {
        var contents = new List<EmailContent>();
        while (await database.Emails.Take(Learner.Cancel) is { } due)
        {
            if (due.Content is { } content)
            {
                contents.Add(content);
            }

            await database.Emails.RecordOutcome(due, state, Learner.Cancel);
        }

        return contents;
    }
}
