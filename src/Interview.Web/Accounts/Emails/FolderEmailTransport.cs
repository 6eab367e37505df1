using Interview.Data.Backups;
using MimeKit;

namespace Interview.Web.Accounts.Emails;

/// <summary>Writes emails to a folder, where developers can open them with an email client.</summary>
internal sealed class FolderEmailTransport(string folder) : IEmailTransport
{
    /// <inheritdoc/>
    public MailboxAddress From { get; } = new("Interview", "interview@localhost");

    /// <inheritdoc/>
    public string Note => $"This site doesn't send emails. It writes them to {folder}.";

    /// <inheritdoc/>
    public async Task Send(MimeMessage mail, CancellationToken cancel)
    {
        PrivateFile.CreateFolder(folder);
        await using var file = PrivateFile.CreateNew(Path.Combine(folder, $"{Guid.CreateVersion7():n}.eml"));
        await mail.WriteToAsync(file, cancel);
    }
}
