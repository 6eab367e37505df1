using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Library.Bookmarks;

public sealed class DueReviewTests(AppWithClock app) : IClassFixture<AppWithClock>
{
    [Fact]
    public async Task The_navigation_counts_the_reviews_that_are_due()
    {
        var browser = app.CreateClient();
        Assert.Null(await Due(browser));
        await browser.Answer("replication/quorum-overlap", ("answer", "0"));
        Assert.Null(await Due(browser));

        app.Pass(30);

        Assert.Equal("1 review due", await Due(browser));
        Assert.NotNull((await browser.Page("/practice/due")).QuerySelector(".due"));
        Assert.Null(await Due(app.CreateClient()));
    }

    [Fact]
    public async Task A_miss_is_due_the_next_day_stays_missed_and_comes_first()
    {
        const string Question = "replication/quorum-two-down";
        var browser = app.CreateClient();
        var wrong = (await browser.Page($"/questions/{Question}")).QuerySelectorAll(".choice")
            .Single(option => option.TextContent.Contains("Writes but not reads", StringComparison.Ordinal));
        await browser.Answer(Question, ("answer", wrong.QuerySelector("input")!.GetAttribute("value")!));
        Assert.Null(await Due(browser));

        app.Pass(1);

        foreach (var list in new[] { "/questions", "/questions?status=due", "/questions?status=missed" })
        {
            var first = (await browser.Page(list)).QuerySelector("tbody tr")!;
            Assert.Equal($"/questions/{Question}", first.QuerySelector("a")!.GetAttribute("href"));
            Assert.Equal(
                ["Missed", "Due"],
                first.QuerySelectorAll(".question-status").Select(element => element.TextContent.Trim()));
        }

        Assert.Equal("1 review due", (await browser.Page("/practice")).QuerySelector(".lead a")!.TextContent);
    }

    private static async Task<string?> Due(HttpClient browser) =>
        (await browser.Page("/guides")).QuerySelector("header a[href='/'] .due")?.TextContent;
}
