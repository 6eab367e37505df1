using Interview.Questions.Tests;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Simulations;

public sealed class FigureTests(FigureTests.IllustratedApp app) : IClassFixture<FigureTests.IllustratedApp>
{
    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task A_document_shows_a_widget_that_links_to_its_scenario()
    {
        var page = await _browser.Page("/docs/page");

        var figure = Assert.Single(page.QuerySelectorAll("article figure"));
        Assert.Equal("One of three", figure.QuerySelector("[data-preset]")!.TextContent);
        Assert.Equal("breaks", figure.QuerySelector("scenario-widget")!.GetAttribute("data-outcome"));
        Assert.NotNull(page.QuerySelector("link[href*='Interview.Web'][href$='.css']"));
        await _browser.Page(figure.QuerySelector(".widget-actions a")!.GetAttribute("href")!);
    }

    [Fact]
    public async Task A_document_with_figures_opens_no_circuit()
    {
        var html = await _browser.GetStringAsync(
            new Uri("/docs/page", UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.DoesNotContain("\"type\":\"server\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_question_without_a_run_links_its_scenario_after_the_answer()
    {
        Assert.Empty((await _browser.Page("/questions/replication/overlap")).QuerySelectorAll("a.try"));

        var answered = await _browser.Answer("replication/overlap", ("answer", "0"));

        Assert.Single(answered.QuerySelectorAll("a.try[href^='/scenarios/quorum']"));
        Assert.Empty(answered.QuerySelectorAll("scenario-widget, .proved"));
    }

    /// <summary>A bank with a run in a document and one in a question.</summary>
    public sealed class IllustratedApp : SmallApp
    {
        public IllustratedApp()
        {
            Bank.Write("docs/page.md", """
                    ---
                    title: T
                    summary: S.
                    ---

                    Before.

                    [One of three](/scenarios/quorum?n=3&w=1&r=1)

                    After.
                    """)
                .Write("questions/replication/overlap.md", Samples.SingleChoice.Replace(
                    "level: 3", "level: 3\nscenario: quorum?n=3&w=2&r=2", StringComparison.Ordinal));
        }
    }
}
