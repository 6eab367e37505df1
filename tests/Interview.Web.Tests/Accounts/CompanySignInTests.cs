using System.Net;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.Mvc.Testing.Handlers;
using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Accounts;

public sealed class CompanySignInTests : IAsyncDisposable
{
    private const string Email = "ada@example.org";
    private const string Refused = "/account/sign-in?refused=company&returnUrl=%2Faccount";

    private readonly ProviderTests.ConnectedApp _app = new();
    private readonly KeptLog _log = new();

    public CompanySignInTests()
    {
        _app.Provider.Email = Email;
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        _log.Dispose();
    }

    [Fact]
    public async Task A_token_with_200_groups_leaves_the_response_headers_small()
    {
        _app.Provider.GroupCount = 200;
        var browser = _app.CreateClient();
        using var challenge = await Get(browser, "/account/with/Company");
        using var provider = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false });
        using var authorized = await provider.GetAsync(challenge.Headers.Location, Cancel);

        using var callback = await browser.GetAsync(authorized.Headers.Location, Cancel);

        Assert.InRange(callback.Headers.ToString().Length, 1, 3000); // nginx allows 4 KB
        using var created = await browser.Submit(callback.Target()!, "main form");
        Assert.Equal(Email, await ReadEmail(browser));
    }

    [Fact]
    public async Task An_unverified_address_is_logged_and_taken_once_the_provider_verifies_it()
    {
        var site = StartSite();
        _app.Provider.IsVerified = false;
        var browser = await SignUp(site);
        Assert.StartsWith("None", await ReadEmail(browser), StringComparison.Ordinal);

        _app.Provider.IsVerified = true;
        using var signedIn = await _app.SignInWith(browser, "Company", 1);

        Assert.Equal(Email, await ReadEmail(browser));
        Assert.Contains("Company hasn't verified it", _log.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(400, "application/json", """{"error":"invalid_request"}""")]
    [InlineData(503, "text/html", "<h1>Maintenance</h1>")]
    [InlineData(200, "application/json", "{")]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public async Task A_failed_pushed_authorization_request_leads_back_to_the_sign_in_page(
        int status, string type, string body)
    {
        _app.Provider.PushedAuthorization = Results.Text(body, type, statusCode: status).ExecuteAsync;

        using var response = await Get(StartSite().CreateClient(), "/account/with/Company");

        Assert.Equal("/account/sign-in?refused=provider", response.Target());
        Assert.Contains("Sign-in with Company failed. It couldn't start", _log.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task When_enforced_a_password_alone_is_refused()
    {
        var site = StartEnforcingSite();
        var owner = await SignUp(site);
        using var added = await owner.Submit("/account/password", "main form", ("password", Owner.Password));
        await owner.Page("/account");

        using var response = await owner.Post(
            "/account/sign-in",
            ("_handler", "sign-in"),
            ("email", Email),
            ("password", Owner.Password));

        Assert.Contains("sign in with your company account", await response.Text(), StringComparison.Ordinal);
        Assert.False(response.Headers.Contains("Set-Cookie"));
        Assert.Null((await site.CreateClient().Page("/account/sign-in")).QuerySelector("main form"));
    }

    [Theory]
    [InlineData("Forge", Email)]
    [InlineData("Company", "ada@private.example")]
    public async Task When_enforced_other_providers_and_domains_are_refused(string provider, string email)
    {
        _app.Provider.Email = email;
        await SignUp(_app, provider);
        var browser = StartEnforcingSite().CreateClient();

        using var response = await _app.SignInWith(browser, provider, 1);

        Assert.Equal(Refused, response.Target());
        Assert.False(await RequiringApp.IsSignedIn(browser));
    }

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public async Task When_enforced_an_older_account_is_signed_out_and_can_connect_with_its_password()
    {
        var cookies = new CookieContainer();
        var url = _app.ClientOptions.BaseAddress;
        var email = await _app.CreateDefaultClient(url, new CookieContainerHandler(cookies)).Register();
        var site = StartEnforcingSite();
        var browser = site.CreateDefaultClient(url, new CookieContainerHandler(cookies));
        using var signedOut = await Get(browser, "/account");
        Assert.Equal(Refused, signedOut.Target());

        _app.Provider.Email = email;
        using var prompt = await _app.SignInWith(browser, "Company", 1);
        using var signedIn = await browser.SignIn(email, then: "/account/provider");
        using var connected = await browser.Submit(signedIn.Target()!, "main form");

        var otherBrowser = site.CreateClient();
        using var returned = await _app.SignInWith(otherBrowser, "Company", 1);
        Assert.Equal(email, await ReadEmail(otherBrowser));
    }

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public async Task When_enforced_an_older_account_can_be_merged_with_its_password()
    {
        var email = await _app.CreateClient().Register();
        var browser = await SignUp(StartEnforcingSite());
        using var started = await browser.Submit("/account/merge", "main form");

        using var signedIn = await browser.SignIn(email, then: "/account/merge/confirm");

        var page = await browser.Page(signedIn.Target()!);
        Assert.Contains(email, page.Body!.TextContent, StringComparison.Ordinal);
        Assert.Contains(Email, page.Body.TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "lovelace@example.org")]
    [InlineData(false, Email)]
    public async Task The_address_follows_the_provider_only_when_enforced(bool isEnforced, string expected)
    {
        var browser = await SignUp(isEnforced ? StartEnforcingSite() : _app);
        _app.Provider.Email = "lovelace@example.org";

        using var signedIn = await _app.SignInWith(browser, "Company", 1);

        Assert.Equal(expected, await ReadEmail(browser));
    }

    [Fact]
    public async Task The_address_of_another_account_is_not_taken()
    {
        var taken = await _app.CreateClient().Register();
        var browser = await SignUp(StartEnforcingSite());
        _app.Provider.Email = taken;

        using var signedIn = await _app.SignInWith(browser, "Company", 1);

        Assert.Equal(Email, await ReadEmail(browser));
        Assert.Contains("can't take its email address from Company", _log.Text, StringComparison.Ordinal);
    }

    private static Task<HttpResponseMessage> Get(HttpClient browser, string path) =>
        browser.GetAsync(new Uri(path, UriKind.Relative), Cancel);

    private static async Task<string> ReadEmail(HttpClient browser) =>
        (await browser.Page("/account")).QuerySelector("main .line small")!.TextContent.Trim();

    private WebApplicationFactory<Program> StartSite() =>
        _app.WithWebHostBuilder(builder => builder.ConfigureLogging(logging => logging.AddProvider(_log)));

    private WebApplicationFactory<Program> StartEnforcingSite() => StartSite().WithWebHostBuilder(builder => builder
        .UseSetting("Site:SignUp", "company,@example.org")
        .UseSetting("Site:RequireCompanySignIn", "true"));

    private async Task<HttpClient> SignUp(WebApplicationFactory<Program> site, string provider = "Company")
    {
        var browser = site.CreateClient();
        using var prompt = await _app.SignInWith(browser, provider, 1);
        using var created = await browser.Submit("/account/provider", "main form");
        return browser;
    }
}
