using System.Text.RegularExpressions;
using Interview.Web.Accounts.Emails;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using MimeKit;

namespace Interview.Web.Tests.Accounts;

/// <summary>The app with a mail server.</summary>
public sealed partial class MailingApp : App
{
    private readonly MailServer _server = new();

    /// <summary>Waits for the next email.</summary>
    public Task<MimeMessage> Mail() => _server.Next();

    /// <summary>Waits for the next email and returns its link.</summary>
    public async Task<Uri> Link() => new(Address().Match((await Mail()).TextBody!).Value);

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _server.Dispose();
    }

    protected override bool Starts(Type service) => service == typeof(EmailDeliveryService) || base.Starts(service);

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        _server.Serve(builder);
    }

    [GeneratedRegex(@"https?://\S+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Address();
}
