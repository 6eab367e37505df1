using Interview.Web.Tests.Accounts;

namespace Interview.EndToEnd.Tests.App;

/// <summary>The app with a mail server on loopback, which emails to candidates need.</summary>
public sealed class MailingAppProcess : AppProcess
{
    private readonly MailServer _smtp = new();

    protected override IEnumerable<string> Settings =>
    [
        "--Site:Address", Address.GetLeftPart(UriPartial.Authority),
        "--Mail:Host", "127.0.0.1",
        "--Mail:Port", $"{_smtp.Port}",
        "--Mail:Encryption", "None",
        "--Mail:From", "interview@example.org",
    ];

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _smtp.Dispose();
    }
}
