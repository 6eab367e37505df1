using Interview.Web.Hiring.Webhooks;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;

namespace Interview.Web.Tests.Hiring;

/// <summary>The app with webhooks to local receivers allowed.</summary>
public sealed class WebhookApp : SmallApp
{
    protected override bool Starts(Type service) => service == typeof(WebhookSender) || base.Starts(service);

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        builder.UseSetting("Webhooks:AllowPrivateNetworks", "true");
    }
}
