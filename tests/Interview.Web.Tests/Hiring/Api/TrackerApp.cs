using Interview.Web.Accounts.Emails;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hiring.Reports;
using Microsoft.AspNetCore.Hosting;

namespace Interview.Web.Tests.Hiring.Api;

/// <summary>The app with a mail server and the servers of applicant tracking systems, all on loopback.</summary>
public class TrackerApp : TeamApp
{
    public MailServer Smtp { get; } = new();

    internal TrackerServer Systems { get; } = new();

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await Systems.DisposeAsync();
        Smtp.Dispose();
        GC.SuppressFinalize(this);
    }

    internal override async Task<(HttpClient Browser, Guid User)> Register()
    {
        var (browser, account) = (CreateClient(), await NewAccount());
        using var signedIn = await browser.SignIn(account.Email!);
        return (browser, account.Id);
    }

    protected override bool Starts(Type service) => service == typeof(EmailDeliveryService) || base.Starts(service);

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        Smtp.Serve(builder)
            .UseSetting("Webhooks:AllowPrivateNetworks", "true")
            .UseSetting("Webhooks:AshbyAddress", Systems.Address);
    }
}
