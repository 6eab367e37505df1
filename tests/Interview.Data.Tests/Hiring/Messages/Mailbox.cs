using Interview.Data.Emails;
using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Hiring.Messages;

/// <summary>A fake mail server that accepts every email.</summary>
internal static class Mailbox
{
    /// <summary>Sends and returns all emails that are due.</summary>
    public static async Task<List<Email>> Delivers(this Database database, EmailState state = EmailState.Sent)
    {
        var emails = new List<Email>();
        while (await database.Emails.Take(Learner.Cancel) is { } due)
        {
            emails.AddRange(due.Email is { } email ? [email] : []);
            await database.Emails.RecordOutcome(due.Id, state, Learner.Cancel);
        }

        return emails;
    }
}
