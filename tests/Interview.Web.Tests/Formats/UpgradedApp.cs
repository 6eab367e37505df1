using System.Globalization;
using System.Security.Claims;
using Interview.Data;
using Interview.Data.Accounts;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Formats;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Interview.Web.Tests.Formats;

/// <summary>The app, started on a released database an hour after the release last used it.</summary>
internal sealed class UpgradedApp : App
{
    private const string Scheme = CookieAuthenticationDefaults.AuthenticationScheme;

    private string? _postgreSql;

    public UpgradedApp(ReleasedDatabase released)
    {
        File.Copy(released.File, new SqliteConnectionStringBuilder(Connection).DataSource, overwrite: true);
        Clock.Stop();
        Clock.Offset = released.LastUsed.AddHours(1) - TestClock.Start;
    }

    public static async Task<UpgradedApp> OnPostgreSql(ReleasedDatabase released, OwnServer server)
    {
        var connection = await server.CreateDatabase();
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddInterviewData(new(DatabaseProvider.PostgreSQL, connection))
            .BuildServiceProvider();
        await PostgreSqlCopy.Fill(services, released.File);
        return new UpgradedApp(released) { _postgreSql = connection };
    }

    /// <summary>Creates a browser with the cookie of a visitor, or of an account that has just signed in.</summary>
    public async Task<HttpClient> CreateBrowser(Guid user)
    {
        await using var scope = Services.CreateAsyncScope();
        var accounts = scope.ServiceProvider.GetRequiredService<UserManager<Account>>();
        var identity = new ClaimsIdentity([new(ClaimTypes.NameIdentifier, $"{user}")]);
        if (await accounts.FindByIdAsync($"{user}") is not null)
        {
            var now = Clock.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
            identity = new ClaimsIdentity(identity.Claims, Scheme);
            identity.AddClaims(
            [
                new(ClaimTypes.Sid, $"{Guid.NewGuid()}"),
                new(ClaimTypes.AuthenticationInstant, now),
                SignInClaims.CreateMfaClaim(),
            ]);
        }

        var cookies = Services.GetRequiredService<IOptionsMonitor<CookieAuthenticationOptions>>().Get(Scheme);
        var ticket = cookies.TicketDataFormat.Protect(new AuthenticationTicket(new(identity), Scheme));
        var browser = CreateClient(new() { BaseAddress = ClientOptions.BaseAddress, HandleCookies = false });
        browser.DefaultRequestHeaders.Add("Cookie", $"__Host-interview={ticket}");
        return browser;
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        if (_postgreSql is not null)
        {
            builder.UseSetting("Database:Provider", "PostgreSQL")
                .UseSetting("ConnectionStrings:Interview", _postgreSql);
        }

        // Most of these accounts' passwords weren't recorded, so their sign-ins are made up.
        builder.ConfigureTestServices(services => services.PostConfigure<CookieAuthenticationOptions>(
            Scheme, cookies => cookies.Events.OnValidatePrincipal = _ => Task.CompletedTask));
    }
}
