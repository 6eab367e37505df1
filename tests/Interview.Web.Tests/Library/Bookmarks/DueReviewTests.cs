using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Library.Bookmarks;

public sealed class DueReviewTests(AppWithClock app) : IClassFixture<AppWithClock>
{
    [Fact]
    public async Task After_a_miss_and_its_guide_another_question_on_the_topic_is_due_the_next_day()
    {
        const string Question = "replication/quorum-two-down";
        var browser = app.CreateClient();
        var wrong = (await browser.Page($"/questions/{Question}")).QuerySelectorAll(".choice")
            .Single(option => option.TextContent.Contains("Writes but not reads", StringComparison.Ordinal));
        await browser.Answer(Question, ("answer", wrong.QuerySelector("input")!.GetAttribute("value")!));
        using var read =
            await browser.Submit("/guides/replication/quorum", "#keep-guide-replication-quorum", ("read", "on"));
        Assert.Empty((await browser.Page("/questions?status=due")).QuerySelectorAll(".question-row"));

        app.Pass(1);

        var missed = Assert.Single((await browser.Page("/questions?status=missed")).QuerySelectorAll(".question-row"));
        var due = Assert.Single(
            (await browser.Page("/questions?status=due&topic=replication/quorum")).QuerySelectorAll(".question-row"));
        Assert.Equal($"/questions/{Question}", missed.QuerySelector("a")!.GetAttribute("href")!.Split('?')[0]);
        Assert.Equal("Back today", due.QuerySelectorAll(".question-status")[^1].TextContent.Trim());
        Assert.Equal("New", due.QuerySelector(".status-mark")!.GetAttribute("aria-label"));
    }
}
