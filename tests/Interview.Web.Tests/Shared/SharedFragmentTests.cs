using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Shared;

/// <summary>Page fragments are shared among visitors, and must never show one visitor's data to another.</summary>
public sealed class SharedFragmentTests(App app) : IClassFixture<App>
{
    private const string Question = "replication/quorum-overlap";

    [Theory]
    [InlineData("/guides/replication/quorum", "[data-status=Solved]")]
    [InlineData("/guides/replication/quorum", "[data-done]")]
    [InlineData("/guides/replication", ".step-marks [data-on]")]
    [InlineData("/scenarios", ".kept")]
    [InlineData("/scenarios/quorum", "form.keep [aria-pressed=true]")]
    public async Task Marks_are_seen_by_their_visitor_alone(string address, string mark)
    {
        var (busy, other) = (app.CreateClient(), app.CreateClient());
        Assert.Empty((await other.Page(address)).QuerySelectorAll(mark));

        await Work(busy);

        Assert.NotEmpty((await busy.Page(address)).QuerySelectorAll(mark));
        Assert.Empty((await other.Page(address)).QuerySelectorAll(mark));
        Assert.Empty((await app.CreateClient().Page(address)).QuerySelectorAll(mark));
    }

    /// <summary>Answers a question, bookmarks a scenario and a topic, and reads that.</summary>
    private static async Task Work(HttpClient browser)
    {
        var right = (await browser.Page($"/questions/{Question}")).QuerySelectorAll(".choice")
            .Single(option => option.TextContent.Contains("higher version", StringComparison.Ordinal))
            .QuerySelector("input")!.GetAttribute("value")!;
        await browser.Answer(Question, ("answer", right));
        foreach (var (page, form) in new[]
            { ("/scenarios/quorum", "form.keep"), ("/guides/replication/quorum", "article form.keep") })
        {
            using var bookmark = await browser.Submit(page, form, ("bookmark", "on"));
        }

        using var read = await browser.Submit("/guides/replication/quorum", ".topic-header form");
    }
}
