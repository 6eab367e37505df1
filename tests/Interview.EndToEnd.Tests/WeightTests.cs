using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;

namespace Interview.EndToEnd.Tests;

/// <summary>Checks the transfer size of each page's first load, including fonts.</summary>
public sealed class WeightTests(Chromium chromium, PublishedAppProcess app)
    : BrowserTest(chromium, app), IClassFixture<PublishedAppProcess>
{
    private const int MaxRequests = 16;

    [Theory]
    [InlineData("/", 150)]
    [InlineData("/guides/replication", 150)]
    [InlineData("/guides/replication/quorum", 150, MaxRequests + 1)] // The last request is the widget's sweep.
    [InlineData("/questions/replication/quorum-overlap", 160, MaxRequests + 1)] // Its picture takes 6, and 18 KB.
    [InlineData("/docs/operating", 150)]
    [InlineData("/questions", 150)]
    [InlineData("/progress", 150)]
    [InlineData("/coverage", 150)]
    [InlineData("/code", 150)]
    [InlineData("/mock", 150)]
    [InlineData("/designs/url-shortener", 150)]
    [InlineData("/scenarios/quorum", 210)]
    [InlineData("/scenarios/raft-election", 210, MaxRequests + 4)] // Its live cluster uses the sandbox's scripts.
    [InlineData("/practice", 150)]
    [InlineData("/plans/one-week", 150)]
    [InlineData("/settings", 270)]
    public Task A_page_stays_within_its_weight(string address, int kilobytes, int maxRequests = MaxRequests) =>
        Weigh(address, kilobytes, maxRequests);

    [Fact]
    public async Task A_running_quiz_weighs_no_more_than_a_scenario()
    {
        await QuizPage.Start(Page);

        await Weigh(Page.Url, 210);
    }

    private async Task Weigh(string address, int kilobytes, int maxRequests = MaxRequests)
    {
        var browser = await Visitor.Context.NewCDPSessionAsync(Page);
        var received = new List<double>();
        var asked = new List<string>();
        browser.Event("Network.responseReceived").OnEvent += (_, answer) =>
            asked.Add(answer!.Value.GetProperty("response").GetProperty("url").GetString()!);
        browser.Event("Network.loadingFinished").OnEvent += (_, finished) =>
            received.Add(finished!.Value.GetProperty("encodedDataLength").GetDouble());
        await browser.SendAsync("Network.enable");
        await browser.SendAsync(
            "Network.setCacheDisabled", new Dictionary<string, object> { ["cacheDisabled"] = true });

        await Page.GotoAsync(address, new() { WaitUntil = Microsoft.Playwright.WaitUntilState.NetworkIdle });

        // On a busy machine, the network can go idle between two of a picture's scripts.
        await Expect(Page.Locator(".answer-panel .widget-picture svg:empty:visible")).ToHaveCountAsync(0);

        // Only headed Chromium requests the favicon, and "data:" URLs don't use the network.
        var requests = asked.Count(url =>
            !url.Contains("/icon.", StringComparison.Ordinal) && !url.StartsWith("data:", StringComparison.Ordinal));
        Assert.InRange(requests, 4, maxRequests);
        Assert.InRange(received.Sum() / 1024, 50, kilobytes);
    }
}
