using Interview.Data.Emails;
using Interview.Web.Accounts.Emails;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hosting;

/// <summary>Takes emails out of the queue, in place of a mail server.</summary>
internal static class QueuedEmails
{
    /// <summary>Writes the emails that are due, and records them as sent.</summary>
    public static async Task<List<Email>> TakeEmails(this IServiceProvider services)
    {
        var cancel = TestContext.Current.CancellationToken;
        var (queue, emails) = (services.GetRequiredService<EmailQueue>(), new List<Email>());
        while (await queue.Take(cancel) is { } due)
        {
            if (await services.GetRequiredService<IEmailWriter>().Write(due.Content!, cancel) is { } email)
            {
                emails.Add(email);
            }

            await queue.RecordOutcome(due, EmailState.Sent, cancel);
        }

        return emails;
    }
}
