using MimeKit;

namespace Interview.Web.Accounts.Emails;

/// <summary>Writes emails to a folder, where developers can open them with an email client.</summary>
internal sealed class FolderEmailTransport(string folder) : IEmailTransport
{
    /// <summary>Whether no setting asked for it, as in a clone.</summary>
    public bool IsDefault { get; init; }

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
