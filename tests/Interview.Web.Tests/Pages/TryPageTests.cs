using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Html.Dom;
using Interview.Web.Features.Try.Histories;
using Interview.Web.Features.Try.Logs;
using Interview.Web.Features.Try.Programs;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Pages;

public sealed class TryPageTests(App app) : IClassFixture<App>
{
    private readonly HttpClient _browser = app.CreateClient();

    public static TheoryData<string> Examples =>
    [
        .. HistoryExamples.All.Select(one => $"/try/history?example={one.Name}"),
        .. ProgramExamples.All.Select(one => $"/try/programs?example={one.Name}"),
        .. LogExamples.All.Where(one => one.Name != "wrong-clock").Select(one => $"/try/log?example={one.Name}"),
    ];

    [Theory, MemberData(nameof(Examples))]
    public async Task An_example_is_one_click_away_and_checked(string address)
    {
        var start = await _browser.Page(address.Split('?')[0]);
        Assert.Contains(start.QuerySelectorAll(".examples a"), link => address.EndsWith(
            link.GetAttribute("href")!, StringComparison.Ordinal));
        Assert.Empty(start.QuerySelectorAll("main section"));

        var page = await _browser.Page(address);

        Assert.NotEmpty(page.QuerySelectorAll("main section"));
        Assert.Equal("", page.QuerySelector("#problem")!.TextContent);
        Assert.NotEqual("", page.QuerySelector("textarea")!.TextContent);
    }

    [Theory]
    [InlineData("/try/history", "A 0..1 read x -> 1", "Not linearizable")]
    [InlineData(
        "/try/history",
        "{\"client\":1,\"call\":0,\"return\":1,\"do\":\"read\",\"key\":\"x\",\"result\":0}",
        "Linearizable")]
    [InlineData("/try/programs", "thread A\nskip\r\nthread B\nskip", "2 schedules")]
    [InlineData("/try/log", "A {\"A\":1}\r\nbegins\r\n", "1 event, 1 process")]
    [InlineData("/try/log", "begins\nA {\"A\":1}", "1 event, 1 process")]
    public async Task A_text_that_is_sent_is_answered_and_stays_in_the_field(
        string address, string text, string heading)
    {
        var page = await Send(address, text);

        Assert.Contains(heading, page.QuerySelectorAll("main section h2").Select(each => each.TextContent.Trim()));
        Assert.Equal(text.ReplaceLineEndings("\n").Trim(), page.QuerySelector("textarea")!.TextContent.Trim());
        Assert.Equal("", page.QuerySelector("#problem")!.TextContent);
    }

    [Theory]
    [InlineData("/try/history", "A 0..1 read x -> 1\nB 5..1 read x", "Line 2, column 6: expected a time of return")]
    [InlineData("/try/history", "\n{\"client\": \"A\"}", "Line 2, column 15: expected the key \"call\".")]
    [InlineData("/try/history", " ", "Line 1, column 1: expected an operation, found nothing.")]
    [InlineData("/try/programs", "thread A\n  raed x -> v", "Line 2, column 3: expected a statement")]
    [InlineData("/try/log", "A {\"A\":1}\nx\nB {\"A\" 1}", "Line 3, column 8: expected a colon, found \"1\".")]
    [InlineData("/try/log", "A {\"A\":2}\nx", "Line 1: the clock of A should be 1 here, not 2.")]
    [InlineData("/try/log", " ", "Line 1, column 1: expected a process and its clock, found nothing.")]
    public async Task A_fault_names_line_and_column_and_leaves_the_text(string address, string text, string problem)
    {
        var page = await Send(address, text);

        Assert.StartsWith(problem, page.QuerySelector("#problem")!.TextContent, StringComparison.Ordinal);
        Assert.Equal("true", page.QuerySelector("textarea")!.GetAttribute("aria-invalid"));
        Assert.Equal(text.Trim(), page.QuerySelector("textarea")!.TextContent.Trim());
        Assert.Empty(page.QuerySelectorAll("main section"));
    }

    [Theory]
    [InlineData("/try/history", 65, "The text has 65 KB; at most 64 KB are read.")]
    [InlineData("/try/log", 65, "The text has 65 KB; at most 64 KB are read.")]
    [InlineData("/try/programs", 65, "The text has 65 KB; at most 64 KB are read.")]
    [InlineData("/try/programs", 8, "A program has at most 4000 characters, not 8192.")]
    public async Task A_text_that_is_too_large_is_refused(string address, int kilobytes, string problem)
    {
        var page = await Send(address, new string('#', kilobytes * 1024));

        Assert.Equal(problem, page.QuerySelector("#problem")!.TextContent);
    }

    [Fact]
    public async Task A_log_of_more_than_500_events_is_refused()
    {
        static string Log(int events) =>
            string.Concat(Enumerable.Range(1, events).Select(one => $"A {{\"A\":{one}}}\nx\n"));

        Assert.Equal("", (await Send("/try/log", Log(500))).QuerySelector("#problem")!.TextContent);
        Assert.Equal(
            "The log has 501 events; at most 500 are drawn.",
            (await Send("/try/log", Log(501))).QuerySelector("#problem")!.TextContent);
    }

    [Fact]
    public async Task The_expression_for_ShiViz_finds_every_event_of_a_log()
    {
        var page = await _browser.Page("/try/log?example=commit");

        var log = page.QuerySelector("textarea")!.TextContent.Trim();
        var expression = page.QuerySelectorAll(".fold code")[^1].TextContent;
        var events = Regex.Matches(log, expression, RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(1));

        Assert.Equal(log.Split('\n').Length, 2 * events.Count);
    }

    [Fact]
    public async Task Markup_in_a_text_stays_text()
    {
        var page = await Send("/try/history", "<b>A</b> 0..1 read <img/src=x> -> <i>1</i>");

        Assert.Empty(page.QuerySelectorAll("main b, main img, main i"));
        Assert.Contains("<b>A</b>", page.QuerySelector("svg.history")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_contradiction_is_one_sentence_and_a_picture_that_fits_a_phone()
    {
        var page = await _browser.Page("/try/history?example=new-then-old");

        Assert.Contains(
            "C read 0 after B had read 1, and nothing wrote 0 in between.",
            page.QuerySelectorAll("main strong").Select(each => each.TextContent));
        var picture = page.QuerySelector("svg.contradiction")!;
        Assert.Equal(2, picture.QuerySelectorAll(".core rect").Length);
        Assert.Contains("C: read x → 0 (40 to 60)", picture.GetAttribute("aria-label"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_result_has_an_address_that_shows_it_again()
    {
        var page = await Send("/try/history", "0 :invoke :read nil\n0 :ok :read 1");

        var link = page.QuerySelector("a[href*='shared=']")!.GetAttribute("href")!;
        var again = await _browser.Page(link);

        Assert.Equal(
            page.QuerySelector("#verdict-heading")!.TextContent, again.QuerySelector("#verdict-heading")!.TextContent);
        Assert.Equal(
            "The link is incomplete. Copy the whole address.",
            (await _browser.Page("/try/history?shared=x")).QuerySelector("#problem")!.TextContent);
    }

    [Fact]
    public async Task A_form_without_its_token_is_refused()
    {
        using var answer = await _browser.Post("/try/history", ("_handler", "try"), ("text", "A 0..1 read x -> 1"));

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
    }

    [Fact]
    public async Task The_pages_open_no_circuit() => Assert.All(
        await Task.WhenAll(new[] { "/try", "/try/history?example=overlap", "/try/log?example=question" }.Select(
            address => _browser.GetStringAsync(
                new Uri(address, UriKind.Relative), TestContext.Current.CancellationToken))),
        html => Assert.DoesNotContain("\"type\":\"server\"", html, StringComparison.Ordinal));

    private async Task<IHtmlDocument> Send(string address, string text)
    {
        using var answer = await _browser.Submit(address, "form.try-form", ("text", text));
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return await answer.Page();
    }
}
