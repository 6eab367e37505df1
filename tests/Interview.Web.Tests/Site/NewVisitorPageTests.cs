using System.Net;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Site;

/// <summary>New visitors share cached pages, which must contain no per-visitor data.</summary>
public sealed class NewVisitorPageTests(App app) : IClassFixture<App>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_new_visitor_can_press_Continue_on_a_topics_page()
    {
        foreach (var browser in new[] { app.CreateClient(), app.CreateClient() })
        {
            using var next = await browser.Submit("/guides/replication/quorum", ".topic-header form");

            Assert.Equal("/guides/replication/quorum/break", next.Target());
        }
    }

    [Fact]
    public async Task A_cached_page_has_its_security_policy_and_no_cookie()
    {
        var browser = app.CreateClient();
        using var first = await Get(app.CreateClient(), "/sources");

        using var second = await Get(browser, "/sources");
        using var again = await Get(browser, "/sources");

        Assert.True(IsCached(second) && IsCached(again));
        Assert.Empty(Cookies(second));
        Assert.Equal(Header(first, "Content-Security-Policy"), Header(second, "Content-Security-Policy"));
        await browser.StartQuiz();
    }

    [Fact]
    public async Task A_learner_a_query_and_a_missing_page_get_no_cached_page()
    {
        var learner = app.CreateClient();
        await learner.StartQuiz();
        await app.CreateClient().Page("/glossary");
        await app.CreateClient().Page("/docs/none", HttpStatusCode.NotFound);

        using var own = await Get(learner, "/glossary");
        using var found = await Get(app.CreateClient(), "/glossary?q=lease");
        using var missing = await Get(app.CreateClient(), "/docs/none");

        Assert.Equal((false, false, false), (IsCached(own), IsCached(found), IsCached(missing)));
    }

    [Theory]
    [InlineData("Cookie", "__Host-interview-look=Dark%20System%20%20")]
    [InlineData("Cookie", "__Host-interview-look=System%20System%20%20off")]
    [InlineData("Accept-Language", "de-DE")]
    [InlineData("Accept-Encoding", "gzip")]
    public async Task A_page_is_cached_once_for_each_look_language_and_encoding(string header, string value)
    {
        var browser = app.CreateClient(new() { BaseAddress = app.ClientOptions.BaseAddress, HandleCookies = false });
        await browser.Page("/guides");
        browser.DefaultRequestHeaders.Add(header, value);

        using var first = await Get(browser, "/guides");
        using var second = await Get(browser, "/guides");

        Assert.Equal((false, true), (IsCached(first), IsCached(second)));
        Assert.Equal(first.Content.Headers.ContentEncoding, second.Content.Headers.ContentEncoding);
        Assert.Equal(
            await first.Content.ReadAsByteArrayAsync(Cancel), await second.Content.ReadAsByteArrayAsync(Cancel));
    }

    private static Task<HttpResponseMessage> Get(HttpClient browser, string address) =>
        browser.GetAsync(new Uri(address, UriKind.Relative), Cancel);

    private static bool IsCached(HttpResponseMessage answer) => answer.Headers.Age is not null;

    private static string[] Cookies(HttpResponseMessage answer) => Header(answer, "Set-Cookie");

    private static string[] Header(HttpResponseMessage answer, string name) =>
        answer.Headers.TryGetValues(name, out var values) ? [.. values] : [];
}
