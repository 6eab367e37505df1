using System.Security.Cryptography;
using Interview.Web.Site.Operating.Monitoring;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.Tokens;

namespace Interview.Web.Tests.Accounts;

/// <summary>The ways in which identity providers differ, and what operators see when a sign-in fails.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "CI")]
public sealed class ProviderCompatibilityTests : IAsyncDisposable
{
    private const string Secret = "a+b:c";
    private const string Basic = "client_secret_basic";
    private const string Post = "client_secret_post";

    private static readonly string BasicHeader = $"Basic {Convert.ToBase64String("interview:a%2Bb%3Ac"u8)}";

    private readonly ProviderTests.ConnectedApp _app = new();
    private readonly KeptLog _log = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private IdentityProvider Provider => _app.Provider;

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        _log.Dispose();
    }

    [Theory]
    [InlineData("Company")]
    [InlineData("Forge")]
    public async Task Denied_access_is_explained_and_logged(string provider)
    {
        var browser = StartNode().CreateClient();
        var callback = (await Authorize(browser, $"{provider}?returnUrl=/progress")).AbsoluteUri.Replace(
            $"code={IdentityProvider.Code}",
            "error=access_denied&error_description=Not+assigned",
            StringComparison.Ordinal);

        using var response = await browser.GetAsync(new Uri(callback), Cancel);

        var page = await browser.Page(response.Target()!);
        Assert.Contains("ask your administrator for access", page.Body!.TextContent, StringComparison.Ordinal);
        Assert.NotNull(page.QuerySelector($"a[href='/account/with/{provider}?returnUrl=%2Fprogress']"));
        Assert.Contains("access_denied: Not assigned", _log.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Company", Basic, "", Basic)]
    [InlineData("Company", $"{Basic} {Post}", "", Post)]
    [InlineData("Company", $"{Basic} {Post}", Basic, Basic)]
    [InlineData("Company", Basic, Post, Post)]
    [InlineData("Forge", "", Basic, Basic)]
    public async Task The_secret_is_sent_as_the_setting_or_else_discovery_says(
        string provider, string advertised, string setting, string accepted)
    {
        Provider.AuthMethods = advertised.Split(' ');
        Provider.RejectTokenRequest = request => FindAuthMethod(request) == accepted ? null : Results.Unauthorized();

        Assert.True(await CanSignUp(StartNode(($"Providers:{provider}:TokenEndpointAuthMethod", setting)), provider));
    }

    [Fact]
    public async Task A_pushed_authorization_request_uses_Basic_too()
    {
        string? received = null;
        Provider.AuthMethods = [Basic];
        Provider.PushedAuthorization = async context =>
        {
            var form = await context.Request.ReadFormAsync(context.RequestAborted);
            received = $"{form["client_id"]} {FindAuthMethod(context.Request)}";
        };

        using var response = await Get(StartNode().CreateClient(), "/account/with/Company");

        Assert.Equal($"{IdentityProvider.Client} {Basic}", received);
    }

    [Fact]
    public async Task UserInfo_is_only_needed_for_claims_that_the_ID_token_lacks()
    {
        var node = StartNode(("Site:SignUp", "company,@example.org"));
        Provider.UserInfo = Results.Json(new { sub = "1", email = "ada@example.org", email_verified = true });
        Assert.True(await CanSignUp(node));

        Provider.Email = "ada@example.org";
        Provider.UserInfo = Results.InternalServerError();
        Assert.True(await CanSignUp(node));
    }

    [Fact]
    public async Task A_401_from_UserInfo_leaves_the_decision_to_the_ID_token_and_the_settings()
    {
        var node = StartNode(("Site:SignUp", "company,@example.org"));
        Provider.Email = "ada@example.org";
        Provider.Mark = "nothing";
        Provider.UserInfo = Results.Unauthorized();

        Assert.True(await CanSignUp(node, "Trusted"));
        Assert.False(await CanSignUp(node));
        Assert.Contains("Site:SignUp requires a verified email address", _log.Text, StringComparison.Ordinal);

        Provider.UserInfo = Results.Json(new { sub = "1", email_verified = false });
        Assert.False(await CanSignUp(node, "Trusted"));
    }

    [Fact]
    public async Task A_new_signing_key_works_immediately_if_it_is_published()
    {
        var node = StartNode();
        Assert.True(await CanSignUp(node));

        Provider.ReplaceKey("two");
        Assert.True(await CanSignUp(node));

        Provider.ReplaceKey("two"); // A new key can also reuse an ID.
        Assert.True(await CanSignUp(node));

        using var unpublished = RSA.Create(2048);
        Provider.UnpublishedKey = new RsaSecurityKey(unpublished) { KeyId = "three" };
        Assert.False(await CanSignUp(node));
    }

    [Fact]
    public async Task Operators_see_the_last_failure_of_another_node_as_text_without_secrets()
    {
        var echo = $"<b>Bad</b>\n{Secret} {BasicHeader} {IdentityProvider.Code} eyJhbGciOiJSUzI1NiIsImtpZCI6";
        Provider.RejectTokenRequest =
            _ => Results.BadRequest(new { error = "invalid_client", error_description = echo });
        var browser = _app.CreateClient();
        await browser.Register();
        await _app.Query("UPDATE accounts SET is_operator = 1");
        using var earlier = await Get(browser, "/account/with/Down");

        var node = StartNode();
        Assert.False(await CanSignUp(node));
        using var unsolicited = await Get(node.CreateClient(), "/account/callback/company?error=other&state=1");
        await node.Services.GetRequiredService<SiteMonitor>().Refresh(Cancel);

        var warning = Assert.Single(
            (await browser.Page("/operating")).QuerySelectorAll(".troubles li"),
            item => item.TextContent.Contains("A sign-in with", StringComparison.Ordinal));
        Assert.Equal("A sign-in with Company failed a moment ago", warning.QuerySelector("strong")!.TextContent);
        Assert.Contains(
            "invalid_client: <b>Bad</b> [redacted] Basic [redacted] [redacted] [redacted]",
            warning.TextContent,
            StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, _log.Text, StringComparison.Ordinal);
        var help = warning.QuerySelector("a")!.GetAttribute("href")!.Split('#');
        Assert.NotNull((await browser.Page(help[0])).GetElementById(help[1]));
    }

    private static string? FindAuthMethod(HttpRequest request) =>
        (request.Headers.Authorization.ToString(), request.Form["client_secret"].ToString()) switch
        {
            ("", Secret) => Post,
            (var header, "") when header == BasicHeader => Basic,
            _ => null,
        };

    private static Task<HttpResponseMessage> Get(HttpClient browser, string path) =>
        browser.GetAsync(new Uri(path, UriKind.Relative), Cancel);

    /// <summary>Starts a sign-in, and returns the callback URL.</summary>
    private static async Task<Uri> Authorize(HttpClient browser, string provider)
    {
        using var challenge = await Get(browser, $"/account/with/{provider}");
        using var client = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false });
        using var authorized = await client.GetAsync(challenge.Headers.Location, Cancel);
        return authorized.Headers.Location!;
    }

    private async Task<bool> CanSignUp(WebApplicationFactory<Program> node, string provider = "Company")
    {
        using var response = await _app.SignInWith(node.CreateClient(), provider, 1);
        return (await response.Page()).QuerySelector("h1")!.TextContent == "Create your account";
    }

    private WebApplicationFactory<Program> StartNode(params (string Key, string Value)[] settings) =>
        _app.WithWebHostBuilder(builder =>
        {
            builder.ConfigureLogging(logging => logging.AddProvider(_log))
                .UseSetting("Providers:Company:ClientSecret", Secret)
                .UseSetting("Providers:Forge:ClientSecret", Secret);
            foreach (var (key, value) in settings)
            {
                builder.UseSetting(key, value);
            }
        });
}
