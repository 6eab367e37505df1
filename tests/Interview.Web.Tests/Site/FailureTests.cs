using System.Net;
using System.Net.Http.Headers;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Site;

[Collection(nameof(SharedApp))]
public sealed class FailureTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/quiz/distributed-systems-30")]
    [InlineData("/questions/replication/quorum-overlap")]
    public async Task A_form_that_is_not_ours_is_refused_with_a_page_that_says_what_to_do(string address)
    {
        using var answer = await _browser.PostFromAnotherSite(address, ("answer", "0"), ("_handler", "practice"));

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        Assert.Contains(
            "reload it", (await answer.Page()).QuerySelector("main")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_form_that_is_too_large_is_told_so_with_the_limit()
    {
        using var answer = await _browser.Submit(
            "/questions/replication/quorum-overlap", "main form", ("answer", new string('a', 5_000_000)));

        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, answer.StatusCode);
        Assert.Contains("4 MB", (await answer.Page()).QuerySelector("main")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_form_about_something_that_is_not_there_finds_no_page()
    {
        using var answer = await _browser.SubmitEarlierForm("/quiz/no-such-quiz", "start", ("mode", "practice"));

        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        Assert.Contains(
            "Page not found", (await answer.Page()).QuerySelector("main h1")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_its_data_a_page_names_an_id_and_no_cause_and_guides_can_still_be_read()
    {
        await using var own = new App();
        var browser = own.CreateClient();
        await browser.StartQuiz();
        await own.Query("ALTER TABLE sessions RENAME TO gone");

        using var answer = await browser.GetAsync(new Uri("/progress", UriKind.Relative), Cancel);

        await SaysNoCause(answer);
        await own.Query("ALTER TABLE attempts RENAME TO lost");
        string[] readings =
        [
            "/", "/guides", "/guides/replication", "/guides/replication/lag", "/scenarios/quorum", "/docs",
            "/lookup/redis", "/mock",
        ];
        foreach (var reading in readings)
        {
            Assert.NotNull((await browser.Page(reading)).QuerySelector("main h1"));
        }
    }

    [Fact]
    public async Task A_form_that_fails_names_an_id_and_no_cause()
    {
        await using var own = new App();
        var browser = own.CreateClient();
        await browser.Page("/");
        await own.Query("ALTER TABLE attempts RENAME TO gone");

        using var answer = await browser.Submit("/questions/replication/quorum-overlap", "main form", ("answer", "0"));

        await SaysNoCause(answer);
    }

    [Theory]
    [InlineData("/drafts/form?name=note")]
    [InlineData("/drafts/answers/0199f4bb-0000-7000-8000-000000000000/0")]
    [InlineData("/mock/sessions/0199f4bb-0000-7000-8000-000000000000/papers/Notes")]
    public async Task A_rejected_PUT_keeps_its_status(string address)
    {
        using var response = await _browser.PutAsJsonAsync(address, new { owner = Guid.NewGuid() }, Cancel);

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
    }

    [Theory]
    [InlineData("\"utf-8\"", HttpStatusCode.OK)]
    [InlineData("bogus", HttpStatusCode.UnsupportedMediaType)]
    [InlineData("utf-7", HttpStatusCode.UnsupportedMediaType)]
    public async Task JSON_is_read_in_its_charset_or_refused(string charset, HttpStatusCode status)
    {
        using var body = new StringContent(
            """{"number":0,"fields":{"note":["a"]}}""",
            MediaTypeHeaderValue.Parse($"application/json; charset={charset}"));

        using var response = await _browser.PutAsync("/drafts/form?name=a", body, Cancel);

        Assert.Equal(status, response.StatusCode);
    }

    [Fact]
    public async Task A_PUT_that_throws_returns_500_and_the_test_shows_the_exception()
    {
        await using var own = new App();
        await own.Query("ALTER TABLE users RENAME TO gone");

        using var response = await own.CreateClient().PutAsJsonAsync("/drafts/form?name=a", new { number = 0 }, Cancel);

        Assert.Equal(HttpStatusCode.InternalServerError, response.StatusCode);
        Assert.Empty(await response.Content.ReadAsStringAsync(Cancel));
        Assert.Contains("no such table: users", TestContext.Current.TestOutputHelper!.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Health_says_when_the_database_does_not_answer()
    {
        await using var own = new App();
        var browser = own.CreateClient();
        await own.Query("ALTER TABLE users RENAME TO gone");

        using var answer = await browser.GetAsync(new Uri("/healthz", UriKind.Relative), Cancel);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        Assert.Equal("Unhealthy", await answer.Content.ReadAsStringAsync(Cancel));
    }

    [Fact]
    public async Task Health_says_when_nothing_can_be_written()
    {
        await using var own = new App();
        var browser = own.CreateClient();
        await own.Query(
            "CREATE TRIGGER refusal BEFORE INSERT ON users BEGIN SELECT RAISE(ABORT, 'no room is left'); END");

        using var answer = await browser.GetAsync(new Uri("/healthz", UriKind.Relative), Cancel);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
    }

    private static async Task SaysNoCause(HttpResponseMessage answer)
    {
        Assert.Equal(HttpStatusCode.InternalServerError, answer.StatusCode);
        var page = await answer.Page();
        Assert.Equal("Something went wrong", page.QuerySelector("main h1")!.TextContent);
        Assert.NotEmpty(page.QuerySelector("main code")!.TextContent);
        var all = page.DocumentElement.OuterHtml;
        Assert.DoesNotContain("no such table", all, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain("Exception", all, StringComparison.Ordinal);
        Assert.DoesNotContain("   at ", all, StringComparison.Ordinal);
    }
}
