using System.Globalization;
using Interview.Web.Shared.Configuration;
using MimeKit;

namespace Interview.Web.Accounts.Emails;

/// <summary>The SMTP server settings.</summary>
/// <param name="Host">The server's host name.</param>
/// <param name="Port">465 uses implicit TLS; other ports use STARTTLS.</param>
/// <param name="IsEncrypted">Whether to use TLS. Disable it only on a private network.</param>
/// <param name="User">The SMTP user name, or null.</param>
/// <param name="Password">The SMTP password.</param>
/// <param name="From">The sender's address.</param>
internal sealed record EmailSettings(
    string Host, int Port, bool IsEncrypted, string? User, string? Password, MailboxAddress From)
{
    /// <summary>Reads the <c>Mail</c> section. Returns null if no server is configured.</summary>
    /// <exception cref="SettingException">A value cannot be used.</exception>
    public static EmailSettings? Read(IConfiguration configuration)
    {
        var mail = configuration.GetSection("Mail");
        if (mail["Host"] is not { Length: > 0 } host)
        {
            return null;
        }

        var port = mail["Port"] ?? "587";
        if (!ushort.TryParse(port, CultureInfo.InvariantCulture, out var number) || number == 0)
        {
            throw new SettingException($"Mail:Port is \"{port}\"; it must be a number, usually 587 or 465.");
        }

        if (!MailboxAddress.TryParse(mail["From"] ?? "", out var from)
            || !from.Address.Contains('@', StringComparison.Ordinal))
        {
            throw new SettingException(
                $"Mail:From is \"{mail["From"]}\"; set it to an email address, such as Interview "
                + "<interview@example.org>.");
        }

        var isEncrypted = !string.Equals(mail["Encryption"], "None", StringComparison.OrdinalIgnoreCase);
        return new EmailSettings(host, number, isEncrypted, mail["User"], mail["Password"], from);
    }
}
