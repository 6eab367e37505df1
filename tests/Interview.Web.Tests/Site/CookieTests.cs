using Interview.Web.Tests.Hosting;
using Microsoft.Net.Http.Headers;

namespace Interview.Web.Tests.Site;

[Collection(nameof(SharedApp))]
public sealed class CookieTests(App app)
{
    [Fact]
    public async Task Over_https_each_cookie_belongs_to_this_host_alone()
    {
        var cookies = await Cookies("https://interview.example");

        Assert.Equal(["__Host-interview"], Names(cookies));
        Assert.All(cookies, cookie =>
        {
            Assert.True(cookie.Secure);
            Assert.True(cookie.HttpOnly);
            Assert.Contains(cookie.SameSite, new[] { SameSiteMode.Lax, SameSiteMode.Strict });
            Assert.Equal("/", cookie.Path.Value);
            Assert.False(cookie.Domain.HasValue);
        });
    }

    [Fact]
    public async Task Over_plain_http_browsers_refuse_such_names_so_they_go_without()
    {
        var cookies = await Cookies("http://interview.example");

        Assert.Equal(["interview"], Names(cookies));
        Assert.All(cookies, cookie => Assert.True(cookie.HttpOnly));
    }

    [Fact]
    public async Task A_visitor_is_remembered_for_as_long_as_browsers_allow()
    {
        var cookies = await Cookies("https://interview.example");

        var visitor = cookies.Single(cookie => GetName(cookie) == "__Host-interview");
        var lifetime = visitor.Expires!.Value - app.Clock.GetUtcNow();
        Assert.InRange(lifetime, TimeSpan.FromDays(399), TimeSpan.FromDays(400));
    }

    [Fact]
    public async Task A_visitor_who_comes_back_after_two_days_is_remembered_anew()
    {
        await using var late = new App();
        var browser = late.CreateClient();
        await browser.StartQuiz();

        late.Clock.Offset = TimeSpan.FromDays(2);
        using var answer = await browser.GetAsync(
            new Uri("/progress", UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.Contains(
            SetCookieHeaderValue.ParseList([.. answer.Headers.GetValues("Set-Cookie")]),
            cookie => GetName(cookie) == "__Host-interview");
    }

    /// <summary>The cookies that a browser gets on the way to its first session.</summary>
    private async Task<List<SetCookieHeaderValue>> Cookies(string origin)
    {
        var browser = app.CreateClient(new() { BaseAddress = new Uri(origin), AllowAutoRedirect = false });
        using var start = await browser.Submit("/quiz/distributed-systems-30", "form.ways", ("mode", "practice"));
        return [.. SetCookieHeaderValue.ParseList([.. start.Headers.GetValues("Set-Cookie")])];
    }

    private static IEnumerable<string> Names(List<SetCookieHeaderValue> cookies) =>
        cookies.Select(GetName).Order(StringComparer.Ordinal);

    /// <summary>The name without the database's ID.</summary>
    private static string GetName(SetCookieHeaderValue cookie) => cookie.Name.ToString().Split('.')[0];
}
