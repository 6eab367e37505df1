using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Interview.Web.Accounts.Emails;

/// <summary>Sends emails through an SMTP server.</summary>
internal sealed class SmtpEmailTransport(EmailSettings settings) : IEmailTransport
{
    private const int ImplicitTlsPort = 465;

    private const X509ChainStatusFlags NoRevocationList =
        X509ChainStatusFlags.RevocationStatusUnknown | X509ChainStatusFlags.OfflineRevocation;

    /// <inheritdoc/>
    public MailboxAddress From => settings.From;

    /// <inheritdoc/>
    public string? Note => null;

    private SecureSocketOptions Encryption => settings switch
    {
        { IsEncrypted: false } => SecureSocketOptions.None,
        { Port: ImplicitTlsPort } => SecureSocketOptions.SslOnConnect,
        _ => SecureSocketOptions.StartTls,
    };

    /// <inheritdoc/>
    public async Task Send(MimeMessage mail, CancellationToken cancel)
    {
        using var client = new SmtpClient();
        client.ServerCertificateValidationCallback = (_, _, chain, errors) => IsTrusted(chain, errors);
        await client.ConnectAsync(settings.Host, settings.Port, Encryption, cancel);
        if (settings.User is { Length: > 0 } user)
        {
            await client.AuthenticateAsync(user, settings.Password ?? "", cancel);
        }

        await client.SendAsync(new SendRequest(mail), cancel);

        // The server has accepted the email, so a failed disconnect doesn't matter.
        await client.DisconnectAsync(quit: true, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>
    /// A certificate must be valid and not known to be revoked. A private CA may not publish a revocation list, or a
    /// firewall may block it.
    /// </summary>
    public static bool IsTrusted(X509Chain? chain, SslPolicyErrors errors)
    {
        if (errors == SslPolicyErrors.None)
        {
            return true;
        }

        if (errors != SslPolicyErrors.RemoteCertificateChainErrors || chain is null)
        {
            return false;
        }

        var faults = chain.ChainStatus;
        return faults.Length > 0 && faults.All(IsOnlyMissingRevocationList);
    }

    private static bool IsOnlyMissingRevocationList(X509ChainStatus fault) =>
        (fault.Status & ~NoRevocationList) == X509ChainStatusFlags.NoError;
}
