using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;

namespace Interview.Web.Tests.Hiring;

/// <summary>The app with webhooks to local receivers allowed.</summary>
public sealed class WebhookApp : SmallApp
{
    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        builder.UseSetting("Webhooks:AllowPrivateNetworks", "true");
    }
}
