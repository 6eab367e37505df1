using System.Net;
using Interview.Web.Shared.Visitors;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.Configuration;

namespace Interview.Web.Tests.Accounts;

public sealed class NewVisitorLimitTests
{
    [Fact]
    public void By_default_300_people_can_share_an_address()
    {
        using var limit = new NewVisitorLimit(NewVisitorLimit.ReadPerHour(new ConfigurationBuilder().Build()));

        Assert.All(Enumerable.Range(0, 300), _ => Assert.True(limit.Allow(IPAddress.Parse("192.0.2.1"))));
    }

    [Theory]
    [InlineData("192.0.2.1", "192.0.2.1", false)]
    [InlineData("::ffff:192.0.2.1", "::ffff:192.0.2.2", true)]
    [InlineData("2001:db8::1", "2001:db8::2", false)]
    [InlineData("2001:db8::1", "2001:db8:0:1::1", true)]
    [InlineData("127.0.0.1", "127.0.0.1", true)]
    [InlineData("::1", "::1", true)]
    public void Each_network_but_loopback_has_its_own_limit(string first, string second, bool isAllowed)
    {
        using var limit = new NewVisitorLimit(perHour: 1);

        Assert.True(limit.Allow(IPAddress.Parse(first)));
        Assert.Equal(isAllowed, limit.Allow(IPAddress.Parse(second)));
    }

    [Fact]
    public async Task Over_the_limit_new_visitors_get_429_and_known_ones_continue()
    {
        await using var app = new SmallApp();
        var site = app.WithWebHostBuilder(builder => builder.UseSetting("Site:NewVisitorsPerHour", "1"));
        var known = site.CreateClient();
        var stranger = site.CreateClient();
        known.DefaultRequestHeaders.Add("X-Forwarded-For", "192.0.2.1");
        stranger.DefaultRequestHeaders.Add("X-Forwarded-For", "192.0.2.1");
        await known.StartQuiz("first");

        using var quiz = await stranger.Submit("/quiz/first", "form.ways", ("mode", "practice"));
        using var page = await stranger.Submit("/settings", "main form");
        using var draft = await stranger.PutAsJsonAsync(
            "/drafts/form?name=note", new { number = 0 }, TestContext.Current.CancellationToken);

        Assert.All([quiz, page, draft], response => Assert.Equal(HttpStatusCode.TooManyRequests, response.StatusCode));
        Assert.Contains("Too many requests", await page.Text(), StringComparison.Ordinal);
        await known.StartQuiz("first");
        Assert.Equal(1, await app.Count("users"));
    }
}
