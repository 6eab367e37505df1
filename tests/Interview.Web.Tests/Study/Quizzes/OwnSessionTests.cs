using System.Net;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Study.Quizzes;

[Collection(nameof(SharedApp))]
public sealed class OwnSessionTests(App app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_session_of_somebody_else_is_not_there()
    {
        var (mine, foreign) = (app.CreateClient(), app.CreateClient());
        var session = await mine.StartQuiz();
        await foreign.StartQuiz();

        Assert.Contains("Page not found", await Heading(foreign, session), StringComparison.Ordinal);
        Assert.Contains("Page not found", await Heading(foreign, $"{session}/result"), StringComparison.Ordinal);
        Assert.Contains("Page not found", await Heading(app.CreateClient(), session), StringComparison.Ordinal);

        await app.Finish(session);

        Assert.Contains("Page not found", await Heading(foreign, session), StringComparison.Ordinal);
        Assert.Contains("Page not found", await Heading(foreign, $"{session}/result"), StringComparison.Ordinal);
        await mine.Page($"{session}/result");
    }

    [Fact]
    public async Task A_finished_session_leads_to_its_result_and_a_running_result_back_to_it()
    {
        var browser = app.CreateClient();
        var session = await browser.StartQuiz();

        var early = await browser.Page($"{session}/result");
        Assert.Contains(early.QuerySelectorAll("main a"), link => link.GetAttribute("href") == session);
        Assert.Empty(early.QuerySelectorAll(".score"));

        await app.Finish(session);
        using var late = await browser.GetAsync(new Uri(session, UriKind.Relative), Cancel);
        Assert.Equal(HttpStatusCode.Redirect, late.StatusCode);
        Assert.EndsWith($"{session}/result", late.Headers.Location!.OriginalString, StringComparison.Ordinal);
    }

    private static async Task<string> Heading(HttpClient browser, string address) =>
        (await browser.Page(address, HttpStatusCode.NotFound)).QuerySelector("h1")!.TextContent;
}
