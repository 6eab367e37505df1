using System.Net;
using Interview.Web.Site.Operating;
using Interview.Web.Site.Operating.Monitoring;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Site.Operating;

/// <summary>The app with an operator in its settings.</summary>
internal class OperatedApp : App
{
    public const string Operator = "operator@example.org";

    public Dictionary<string, string> Settings { get; } = [with(StringComparer.Ordinal)];

    /// <summary>Refreshes the site monitor, which normally runs every ten seconds.</summary>
    public Task RefreshMonitor() =>
        Services.GetRequiredService<SiteMonitor>().Refresh(TestContext.Current.CancellationToken);

    /// <summary>A browser in which the operator has signed up, but not confirmed the address.</summary>
    public async Task<HttpClient> SignUp()
    {
        var browser = CreateClient();
        using var registered = await browser.Submit(
            "/account/register", "main form", ("email", Operator), ("password", Owner.Password));
        Assert.Equal(HttpStatusCode.Redirect, registered.StatusCode);
        return browser;
    }

    /// <summary>The operator's browser.</summary>
    public async Task<HttpClient> OperatorsBrowser()
    {
        var browser = await SignUp();
        await Query("UPDATE accounts SET email_confirmed = 1 WHERE email = $email", ("$email", Operator));
        return browser;
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        builder.UseSetting("Site:Operators", $"someone@example.org, {Operator}");
        foreach (var (key, value) in Settings)
        {
            builder.UseSetting(key, value);
        }

        // The test host removes all logging providers, so add this one back.
        builder.ConfigureTestServices(services =>
            services.AddSingleton<ILoggerProvider>(provider => provider.GetRequiredService<RecentErrors>()));
    }
}
