using Interview.Data.Emails;

namespace Interview.Web.Accounts.Emails;

/// <summary>Writes the text of an email that's about to be sent.</summary>
public interface IEmailWriter
{
    /// <summary>Returns the email, or null if it has nothing left to say.</summary>
    Task<Email?> Write(EmailContent content, CancellationToken cancel);
}
