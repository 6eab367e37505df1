using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Html.Dom;
using Interview.Playback.Playground.Histories;
using Interview.Playback.Playground.Logs;
using Interview.Playback.Playground.Programs;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Simulations;

[Collection(nameof(SharedApp))]
public sealed class TryPageTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    public static TheoryData<string> Examples =>
    [
        .. HistoryExamples.All.Select(example => $"/try/history?example={example.Name}"),
        .. ProgramExamples.All.Select(example => $"/try/programs?example={example.Name}"),
        .. LogExamples.All.Where(example => example.Name != "wrong-clock")
            .Select(example => $"/try/log?example={example.Name}"),
    ];

    [Theory, MemberData(nameof(Examples))]
    public async Task An_example_is_one_click_away_and_checked(string address)
    {
        var start = await _browser.Page(address.Split('?')[0]);
        Assert.Contains(start.QuerySelectorAll(".tabs a"), link => link.GetAttribute("href") == address);

        var page = await _browser.Page(address);

        Assert.NotEmpty(page.QuerySelectorAll("main section"));
        Assert.Equal("", page.QuerySelector("#problem")!.TextContent);
        Assert.NotEqual("", page.QuerySelector("textarea")!.TextContent);
        Assert.NotNull(page.QuerySelector("scenario-stage, .race-board"));
    }

    [Theory]
    [InlineData("/try/history", "A 0..1 read x -> 1", "Not linearizable")]
    [InlineData(
        "/try/history",
        "{\"client\":1,\"call\":0,\"return\":1,\"do\":\"read\",\"key\":\"x\",\"result\":0}",
        "Linearizable")]
    [InlineData("/try/programs", "thread A\nskip\r\nthread B\nskip", "Result")]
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
    [InlineData("/try/history", "A 0..1 read x -> 1\nB 5..1 read x", "Line 2, column 6: expected a return time")]
    [InlineData("/try/history", "\n{\"client\": \"A\"}", "Line 2, column 15: expected the key \"call\".")]
    [InlineData("/try/history", " ", "Line 1, column 1: expected an operation, found nothing.")]
    [InlineData("/try/programs", "thread A\n  raed x -> v", "Line 2, column 3: expected a statement")]
    [InlineData("/try/log", "A {\"A\":1}\nx\nB {\"A\" 1}", "Line 3, column 8: expected a colon, found \"1\".")]
    [InlineData("/try/log", "A {\"A\":2}\nx", "Line 1: the clock of A should be 1 here, not 2.")]
    [InlineData("/try/log", " ", "No line has a vector clock")]
    public async Task A_fault_names_line_and_column_and_leaves_the_text(string address, string text, string problem)
    {
        var page = await Send(address, text);

        Assert.StartsWith(problem, page.QuerySelector("#problem")!.TextContent, StringComparison.Ordinal);
        Assert.Equal("true", page.QuerySelector("textarea")!.GetAttribute("aria-invalid"));
        Assert.Equal(text.Trim(), page.QuerySelector("textarea")!.TextContent.Trim());
        Assert.Empty(page.QuerySelectorAll("main section"));
    }

    [Theory]
    [InlineData("/try/history", 2049, "That's more than 2 MB, the most we read. Try a shorter part.")]
    [InlineData("/try/programs", 8, "A program can have at most 4000 characters, not 8192.")]
    public async Task A_text_that_is_too_large_is_refused(string address, int kilobytes, string problem)
    {
        var page = await Send(address, new string('x', kilobytes * 1024));

        Assert.Equal(problem, page.QuerySelector("#problem")!.TextContent);
    }

    [Fact]
    public async Task A_log_of_more_than_10000_events_is_refused() => Assert.Equal(
        "The log has 10,001 events. We draw up to 10,000.",
        (await Send("/try/log", Log(10_001))).QuerySelector("#problem")!.TextContent);

    [Fact]
    public async Task A_long_log_is_shown_in_parts_and_its_link_holds_it_after_the_hash()
    {
        var page = await Send("/try/log", Log(3_000), ("go", "start"), ("start", "2,951"));

        Assert.Equal(50, page.QuerySelectorAll(".trace-list li").Length);
        var link = page.QuerySelector(".try-link a")!.GetAttribute("href")!.Split("#shared=");
        Assert.Equal("/try/log?go=2951", link[0]);
        Assert.Equal("3,000 events, 1 process", Heading(await Send("/try/log", "", ("shared", link[1]))));
    }

    [Theory, InlineData("utf-8"), InlineData("utf-16"), InlineData("utf-16BE")]
    public async Task A_file_is_read_as_it_was_saved(string name)
    {
        var encoding = Encoding.GetEncoding(name);
        using var file = new ByteArrayContent(encoding.GetBytes("\uFEFF\r\n\e[32mZoë\e[0m 0..1 get x -> 1\r\n\r\n"));
        using var handler = new StringContent("try");
        using var form = new MultipartFormDataContent
        {
            { handler, "_handler" }, { file, "file", "history.txt" },
        };

        using var answer = await _browser.PostAsync(
            new Uri("/try/history", UriKind.Relative), form, TestContext.Current.CancellationToken);

        var finding = (await answer.Page()).QuerySelector("p:not(.aside) > strong")!;
        Assert.Equal("Zoë read 1, and nothing ever wrote 1.", finding.TextContent);
    }

    [Fact]
    public async Task The_expression_for_ShiViz_finds_every_event_of_a_log()
    {
        var page = await _browser.Page("/try/log?example=commit");

        var log = page.QuerySelector("textarea")!.TextContent.Trim();
        var expression = page.QuerySelectorAll(".fold code")[^1].TextContent;
        var events = Regex.Matches(log, expression, RegexOptions.ExplicitCapture, Regex.InfiniteMatchTimeout);

        Assert.Equal(log.Split('\n').Length, 2 * events.Count);
    }

    [Fact]
    public async Task Markup_in_a_text_stays_text()
    {
        var page = await Send("/try/history", "<b>A</b> 0..1 read <img/src=x> -> <i>1</i>");

        Assert.Empty(page.QuerySelectorAll("main b:not(.promise > b), main img, main i:not(.track > i)"));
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

    [Theory]
    [InlineData("/try/history", "0 :invoke :read nil\n0 :ok :read 1", "initial", "1", "Linearizable")]
    [InlineData("/try/programs", "mutex m\nthread A\nlock m\nunlock m\nthread B\nlock m\nunlock m", "counting",
        "executions", "2 interleavings")]
    [InlineData("/try/log", "A|{\"A\":1}|x\nB|{\"B\":1}|y", "expression", @"(?<host>A)\|(?<clock>.*)\|(?<event>.*)",
        "1 event, 1 process")]
    public async Task A_result_has_an_address_that_shows_it_again(
        string address, string text, string option, string value, string heading)
    {
        var page = await Send(address, text, (option, value));

        var link = page.QuerySelector("a[href*='shared=']")!.GetAttribute("href")!;
        var again = await _browser.Page(link);

        Assert.Equal((heading, heading), (Heading(page), Heading(again)));
        Assert.Equal(
            "The link is incomplete. Copy the whole URL.",
            (await _browser.Page($"{address}?shared=x")).QuerySelector("#problem")!.TextContent);
    }

    [Theory]
    [InlineData("/try/history", "Linearizable")]
    [InlineData("/try/programs", "Result")]
    [InlineData("/try/programs?counting=schedules", "6 interleavings")]
    [InlineData("/try/log", "4 events, 2 processes")]
    public async Task A_page_opens_with_an_example_and_its_result(string address, string result) =>
        Assert.Equal(result, Heading(await _browser.Page(address)));

    [Fact]
    public async Task A_form_of_another_site_is_refused()
    {
        using var answer = await _browser.PostFromAnotherSite(
            "/try/history", ("_handler", "try"), ("text", "A 0..1 read x -> 1"));

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
    }

    [Fact]
    public async Task The_pages_open_no_circuit() => Assert.All(
        await Task.WhenAll(new[] { "/try", "/try/history?example=overlap", "/try/log?example=question" }.Select(
            address => _browser.GetStringAsync(
                new Uri(address, UriKind.Relative), TestContext.Current.CancellationToken))),
        html => Assert.DoesNotContain("\"type\":\"server\"", html, StringComparison.Ordinal));

    [Fact]
    public async Task A_log_opens_on_its_last_step()
    {
        var stage = (await _browser.Page("/try/log")).QuerySelector("scenario-stage")!;

        Assert.Equal($"{stage.QuerySelectorAll(".track i").Length - 1}", stage.GetAttribute("data-start"));
    }

    private static string Log(int events) =>
        string.Concat(
            Enumerable.Range(1, events).Select(value => $"A {{\"A\":{value}}}\nstep {value * 7919L % 10_007}\n"));

    private static string Heading(IHtmlDocument page) => page.QuerySelector(".try-result > h2")!.TextContent.Trim();

    private async Task<IHtmlDocument> Send(string address, string text, params (string, string)[] more)
    {
        using var answer = await _browser.Submit(address, "form.try-form", [("text", text), .. more]);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return await answer.Page();
    }
}
