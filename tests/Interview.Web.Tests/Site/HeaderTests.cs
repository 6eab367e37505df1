using System.Net;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Site;

[Collection(nameof(SharedApp))]
public sealed class HeaderTests(App app)
{
    private static readonly string[] Policy =
    [
        "base-uri 'self'",
        "connect-src 'self'",
        "default-src 'none'",
        "font-src 'self'",
        "form-action 'self'",
        "frame-ancestors 'none'",
        "img-src 'self' data:",
        "manifest-src 'self'",
        "media-src blob:",
        "script-src 'self'",
    ];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/", 200)]
    [InlineData("/questions/replication/quorum-overlap", 200)]
    [InlineData("/quiz/distributed-systems-30", 200)]
    [InlineData("/scenarios/quorum", 200)]
    [InlineData("/guides", 200)]
    [InlineData("/docs/operating", 200)]
    [InlineData("/questions/nowhere/nothing", 404)]
    [InlineData("/nowhere", 404)]
    [InlineData("/shared/app.css", 200)]
    [InlineData("/icon.svg", 200)]
    [InlineData("/service-worker.js", 200)]
    [InlineData("/_framework/blazor.web.js", 200)]
    [InlineData("/healthz", 200)]
    public async Task Every_address_carries_the_same_protection(string address, int status)
    {
        using var answer = await app.CreateClient().GetAsync(new Uri(address, UriKind.Relative), Cancel);

        Assert.Equal(status, (int)answer.StatusCode);
        IsProtected(answer);
    }

    [Fact]
    public async Task A_page_of_mudblazor_parts_allows_their_styles_and_no_more()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/settings");
        request.Headers.Accept.ParseAdd("text/html; blazor-enhanced-nav=on");

        using var answer = await app.CreateClient().SendAsync(request, Cancel);

        IsProtected(answer, styles: "style-src 'self' 'unsafe-inline'");
        Assert.False(answer.Headers.Contains("blazor-enhanced-nav"), "It would come under the policy of another page.");
    }

    [Fact]
    public async Task A_cached_page_allows_enhanced_navigation_in_the_spelling_that_Blazor_expects()
    {
        var url = new Uri("/docs/start", UriKind.Relative);
        using var first = await app.CreateClient().GetAsync(url, Cancel);

        using var cached = await app.CreateClient().GetAsync(url, Cancel);

        Assert.Equal(["allow"], cached.Headers.GetValues("blazor-enhanced-nav"));
    }

    [Fact]
    public async Task A_refused_form_carries_it()
    {
        using var answer = await app.CreateClient().PostFromAnotherSite("/quiz/distributed-systems-30");

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        IsProtected(answer);
    }

    [Fact]
    public async Task A_refused_connection_carries_it()
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/_blazor/negotiate");
        request.Headers.Add("Origin", "https://elsewhere.example");

        using var answer = await app.CreateClient().SendAsync(request, Cancel);

        Assert.Equal(HttpStatusCode.Forbidden, answer.StatusCode);
        IsProtected(answer);
    }

    [Fact]
    public async Task The_error_page_carries_it()
    {
        await using var own = new App();
        var browser = own.CreateClient(
            new() { BaseAddress = new Uri("https://interview.example"), AllowAutoRedirect = false });
        await browser.StartQuiz();
        await own.Query("ALTER TABLE sessions RENAME TO gone");

        using var answer = await browser.GetAsync(new Uri("/progress", UriKind.Relative), Cancel);

        Assert.Equal(HttpStatusCode.InternalServerError, answer.StatusCode);
        IsProtected(answer);
        Assert.Single(answer.Headers.GetValues("Strict-Transport-Security"));
    }

    private static void IsProtected(HttpResponseMessage answer, string? styles = null)
    {
        var isPage = answer.Content.Headers.ContentType?.MediaType == "text/html";
        styles ??= isPage ? "style-src 'self';style-src-attr 'unsafe-inline'" : "style-src 'self'";
        var policy = Assert.Single(answer.Headers.GetValues("Content-Security-Policy"));
        Assert.Equal(
            [.. Policy, .. styles.Split(';')],
            policy.Split(';', StringSplitOptions.TrimEntries).Order(StringComparer.Ordinal));
        Assert.Equal("nosniff", Assert.Single(answer.Headers.GetValues("X-Content-Type-Options")));
        Assert.Equal("strict-origin", Assert.Single(answer.Headers.GetValues("Referrer-Policy")));
        Assert.False(answer.Headers.Contains("Server"), "The answer names its server.");
        Assert.False(answer.Headers.Contains("X-Powered-By"), "The answer names its framework.");
    }
}
