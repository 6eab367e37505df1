using System.Net;
using AngleSharp.Dom;
using Interview.Playback.Playground;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Simulations;

[Collection(nameof(SharedApp))]
public sealed class RacePageTests(App app)
{
    private const string Run = "run=1.lost-update.2.1.clients_2~~steps_2~~style_read-then-write~~view_one-schedule.";

    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData("seed=7", "0101", null)]
    [InlineData("run=yes", "0101", null)]
    [InlineData("run=yes&at=4", "0101", "1")]
    [InlineData("by-hand=yes", "0101", null)]
    [InlineData("selected=BAAB-2", "1001", "2")]
    [InlineData($"{Run}AAAA", "0011", null)]
    [InlineData($"{Run}BAB", "1010", "3")]
    [InlineData($"{Run}AAAA&at=1&beside=clients_3", "0011", "1")]
    public async Task A_link_opens_its_order_and_step_in_the_page_and_a_frame(string query, string order, string? step)
    {
        foreach (var path in new[] { "/scenarios", "/embed/scenarios" })
        {
            var page = await _browser.Page($"{path}/lost-update?{query}");

            Assert.Equal(order, GetOrder(page));
            Assert.Equal(step, page.QuerySelector(".race-board")!.GetAttribute("data-step"));
            Assert.Empty(page.QuerySelectorAll("scenario-stage, .callout[data-kind=warning], .framed-notice"));
            Assert.DoesNotContain("\"type\":\"server\"", page.Source.Text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task The_numbers_count_the_same_aborts_as_the_board()
    {
        var page = await _browser.Page("/scenarios/lost-update?style=atomic-increment&isolation=repeatable-read");
        var text = page.Words("scenario-page");

        Assert.Contains("All 4 orders are safe, but 2 need a retry.", text, StringComparison.Ordinal);
        Assert.Matches(@"Orders that reject a client\D*2\b", text);
        Assert.NotNull(page.QuerySelector("#take-control a[href='/try/programs']"));
    }

    [Fact]
    public async Task A_link_to_a_run_of_the_earlier_rules_opens_and_says_so()
    {
        var page = await _browser.Page("/scenarios/lost-update?run=1.lost-update.1.1.clients_2.ABAA");

        Assert.NotNull(page.QuerySelector(".race-board"));
        Assert.Contains("version 1 of the rules", page.Words("#notices"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_replaced_style_is_offered_only_when_a_link_uses_it()
    {
        const string Option = "[data-name=style] [value=mysql-repeatable-read]";
        var page = await _browser.Page("/scenarios/lost-update?style=mysql-repeatable-read");

        Assert.NotNull(page.QuerySelector($"{Option}[selected]"));
        Assert.Contains("START TRANSACTION", page.QuerySelector(".race-card")!.TextContent, StringComparison.Ordinal);
        Assert.Null((await _browser.Page("/scenarios/lost-update")).QuerySelector(Option));
    }

    [Fact]
    public async Task An_embed_names_the_clients_as_text()
    {
        var page = await _browser.Page("/embed/scenarios/lost-update?name.Client A=<u>API</u>&step=2");

        Assert.Equal("<u>API</u>", page.QuerySelector(".race-client")!.TextContent);
        Assert.Equal("2", page.QuerySelector(".race-board")!.GetAttribute("data-step"));
    }

    [Fact]
    public async Task A_drill_shows_the_statements_but_no_tiles()
    {
        var page = await _browser.Page("/questions/concurrency/break-lost-update");

        Assert.NotNull(page.QuerySelector(".run-input .race-board"));
        Assert.Contains("Client A: SELECT counter", page.Words(".step-choices"), StringComparison.Ordinal);
        Assert.Null(page.QuerySelector(".race-tiles"));
    }

    [Fact]
    public async Task Frames_of_a_program_with_too_many_states_are_refused_with_the_limit()
    {
        var threads = Enumerable.Range(1, 4).Select(number =>
            $"thread T{number}\n{string.Concat(Enumerable.Repeat($"read x -> v\nwrite x = v + v + {number}\n", 4))}");
        var program = UrlTextCodec.Encode($"shared x = 0\n{string.Concat(threads)}");
        var cancel = TestContext.Current.CancellationToken;

        using var response =
            await _browser.GetAsync(new Uri($"/try/programs/frames?shared={program}&with=", UriKind.Relative), cancel);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains("30,000 states", await response.Content.ReadAsStringAsync(cancel), StringComparison.Ordinal);
    }

    private static string GetOrder(IDocument page) =>
        string.Concat(page.QuerySelectorAll(".race-card").Select(card => card.GetAttribute("data-client")));
}
