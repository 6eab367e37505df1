using System.Net;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;

namespace Interview.Web.Tests.Accounts;

/// <summary>The app with a second factor required, and a clock that tests can advance.</summary>
public sealed class RequiringApp : App
{
    public const string Setup = "/account/second-factor";

    public RequiringApp()
    {
        Clock.Stop();
    }

    /// <summary>Makes an account, up to the page that asks for a second factor.</summary>
    internal static async Task<string> Registers(HttpClient browser)
    {
        var email = Owner.NewAddress();
        using var made = await browser.Submit(
            "/account/register", "main form", ("email", email), ("password", Owner.Password));
        Assert.Equal(Setup, made.Target());
        return email;
    }

    /// <summary>Makes an account with an authenticator app.</summary>
    internal async Task<(string Email, Phone Phone, string[] RecoveryCodes)> RegistersWithApp(HttpClient browser)
    {
        var email = await Registers(browser);
        var (phone, page) = await Phone.Scans(this, browser, Setup);
        return (email, phone, [.. page.QuerySelectorAll(".recovery-codes code").Select(code => code.TextContent)]);
    }

    /// <summary>Advances the clock to the start of a 30-second TOTP period.</summary>
    internal void BeginCode()
    {
        var now = Clock.GetUtcNow();
        Clock.Offset += TimeSpan.FromSeconds(30 - (now.ToUnixTimeMilliseconds() / 1000.0 % 30));
    }

    /// <summary>Whether a browser is signed in.</summary>
    internal static async Task<bool> IsSignedIn(HttpClient browser)
    {
        using var account = await browser.GetAsync(
            new Uri("/account", UriKind.Relative), TestContext.Current.CancellationToken);
        return account.StatusCode == HttpStatusCode.OK;
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        builder.UseSetting("Site:RequireSecondFactor", "true");
    }
}
