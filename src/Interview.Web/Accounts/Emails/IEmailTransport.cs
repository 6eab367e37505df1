using MimeKit;

namespace Interview.Web.Accounts.Emails;

/// <summary>Delivers emails.</summary>
public interface IEmailTransport
{
    /// <summary>The sender's address.</summary>
    MailboxAddress From { get; }

    /// <summary>A notice that tells developers where emails go, or null if there's nothing to report.</summary>
    string? Note { get; }

    Task Send(MimeMessage mail, CancellationToken cancel);
}
