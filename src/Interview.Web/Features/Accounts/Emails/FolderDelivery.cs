using MimeKit;

namespace Interview.Web.Features.Accounts.Emails;

/// <summary>Writes mails to a folder, for those who work on this app: a mail program opens them.</summary>
internal sealed class FolderDelivery(string folder) : IDelivery
{
    /// <inheritdoc/>
    public MailboxAddress From { get; } = new("Interview", "interview@localhost");

    /// <inheritdoc/>
    public string Note => $"This site doesn't send emails. It writes them to {folder}.";

    /// <inheritdoc/>
    public Task Send(MimeMessage mail, CancellationToken cancel)
    {
        Directory.CreateDirectory(folder);
        return mail.WriteToAsync(Path.Combine(folder, $"{Guid.CreateVersion7():n}.eml"), cancel);
    }
}
