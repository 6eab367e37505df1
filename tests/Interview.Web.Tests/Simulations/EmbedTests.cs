using System.Net;
using System.Text.Json.Nodes;
using AngleSharp.Html.Parser;
using Interview.Web.Simulations.Embedding;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.WebUtilities;

namespace Interview.Web.Tests.Simulations;

[Collection(nameof(SharedApp))]
public sealed class EmbedTests(App app)
{
    private const string Quorum = "/embed/scenarios/quorum";

    private readonly HttpClient _browser = app.CreateClient();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/scenarios/quorum")]
    [InlineData("/embed/scenarios/quorum")]
    public async Task The_discovery_link_can_be_found_without_decoding_entities(string path)
    {
        var html = await _browser.GetStringAsync(new Uri(path, UriKind.Relative), Cancel);

        Assert.Contains("type=\"application/json+oembed\"", html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Quorum, 200)]
    [InlineData("/embed/sandbox?system=paxos", 200)]
    [InlineData("/embed/scenarios/nothing", 404)]
    public async Task A_frame_may_be_anywhere_and_has_no_cookie_no_circuit_and_no_post(string address, int status)
    {
        using var answer = await Get(address);

        var html = await answer.Content.ReadAsStringAsync(Cancel);
        Assert.Equal(status, (int)answer.StatusCode);
        Assert.DoesNotContain("frame-ancestors", Policy(answer), StringComparison.Ordinal);
        Assert.StartsWith("default-src 'none'; script-src 'self';", Policy(answer), StringComparison.Ordinal);
        Assert.False(answer.Headers.Contains("Set-Cookie") || answer.Headers.Contains("X-Frame-Options"));
        Assert.DoesNotMatch("(?i)blazor|app[.]js|method=.post", html);
    }

    [Theory]
    [InlineData("/embed"), InlineData("/embed/account"), InlineData("/sandbox"), InlineData("/oembed")]
    public async Task Nothing_beside_it_may_be_framed(string address)
    {
        using var answer = await Get(address);

        Assert.Contains("frame-ancestors 'none'", Policy(answer), StringComparison.Ordinal);
        Assert.Equal(address == "/embed", Policy(answer).Contains("frame-src 'self'", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_frame_says_who_is_who()
    {
        var html = await _browser.GetStringAsync(new Uri("/embed/scenarios/paxos", UriKind.Relative), Cancel);

        var lead = new HtmlParser().ParseDocument(html).QuerySelector(".widget-lead");
        Assert.StartsWith("P1 proposes X and P2 proposes Y", lead?.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_frame_is_the_same_for_someone_who_is_signed_in()
    {
        var before = await _browser.GetStringAsync(new Uri(Quorum, UriKind.Relative), Cancel);
        await _browser.Register();

        Assert.Equal(before, await _browser.GetStringAsync(new Uri(Quorum, UriKind.Relative), Cancel));
    }

    [Theory]
    [InlineData("?run=yes&at=0"), InlineData("?detector=on&run=yes&at=0")]
    [InlineData("?run=1.lock-order.2.1.detector_off.AAAA")]
    public async Task A_frame_plays_what_its_page_plays(string query)
    {
        var page = await _browser.Page($"/scenarios/lock-order{query}");
        var frame = await _browser.Page($"/embed/scenarios/lock-order{query}");

        Assert.Equal(
            page.QuerySelector("scenario-stage")!.GetAttribute("data-scene"),
            frame.QuerySelector("scenario-stage")!.GetAttribute("data-scene"));
    }

    [Fact]
    public async Task Own_names_and_a_sentence_are_shown_as_text()
    {
        var page = await _browser.Page($"{Quorum}?name.S1=<u>db</u>&note=<u>Our outage</u>&note-step=2&step=999");

        var stage = page.QuerySelector("scenario-stage")!;
        var scene = stage.GetAttribute("data-scene")!;
        Assert.Contains("db", scene, StringComparison.Ordinal);
        Assert.DoesNotContain("S1", scene, StringComparison.Ordinal);
        Assert.Equal($"{JsonNode.Parse(scene)!["moments"]!.AsArray().Count - 1}", stage.GetAttribute("data-start"));
        Assert.Equal("<u>Our outage</u>", page.QuerySelector(".framed-note[data-step='2'] span")!.TextContent);
        Assert.Empty(page.QuerySelectorAll("u, .framed-notice"));
    }

    [Theory]
    [InlineData("name.S1=S2", "Two nodes can't have the same name.")]
    [InlineData("name.S1=seventeen-letters", "A name can have at most 16 characters.")]
    public async Task A_name_that_cannot_be_used_is_left_out_with_the_reason(string query, string notice)
    {
        var page = await _browser.Page($"/embed/sandbox?{query}");

        Assert.Equal(notice, page.QuerySelector(".framed-notice")!.TextContent);
        Assert.Equal("{}", page.QuerySelector("main")!.GetAttribute("data-names"));
    }

    [Theory]
    [InlineData("Worker A wakes up. A's lease is over.", "billing wakes up. billing's lease is over.")]
    [InlineData("A lease ends, and A doesn't know. A writes.",
        "A lease ends, and billing doesn't know. billing writes.")]
    [InlineData("Row A, S1, S2, and S10", "Row A, S2, $1, and S10")]
    public void A_name_is_replaced_once_and_only_where_it_is_one(string text, string renamed) => Assert.Equal(
        renamed,
        new EmbedCustomization(
            QueryHelpers.ParseQuery("name.Worker A=billing&name.S1=S2&name.S2=$1"),
            ["Worker A", "Row A", "S1", "S2"]).ApplyNames(text));

    [Theory]
    [InlineData("/scenarios/quorum?w=2")]
    [InlineData("/sandbox?system=swim&seed=3")]
    public async Task A_page_offers_its_code_to_people_and_to_other_sites(string address)
    {
        var page = await _browser.Page(address);

        var maker = await _browser.Page(page.QuerySelector("a[data-embeds]")!.GetAttribute("href")!);
        var discovered = page.QuerySelector("head link[type='application/json+oembed']")!.GetAttribute("href")!;
        var described = JsonNode.Parse(await _browser.GetStringAsync(new Uri($"{discovered}&maxwidth=500"), Cancel))!;

        var source = new Uri(_browser.BaseAddress!, $"/embed{address}").AbsoluteUri;
        Assert.Equal(source, SourceIn(maker.QuerySelector("textarea")!.TextContent));
        Assert.Equal(source, SourceIn($"{described["html"]}"));
        Assert.Equal("1.0 rich 500", $"{described["version"]} {described["type"]} {described["width"]}");
    }

    [Theory]
    [InlineData("url=http://localhost:1/sandbox", HttpStatusCode.NotFound)]
    [InlineData("url=http://localhost/account", HttpStatusCode.NotFound)]
    [InlineData("url=/sandbox", HttpStatusCode.NotFound)]
    [InlineData("url=http://localhost/sandbox&maxwidth=10", HttpStatusCode.NotFound)]
    [InlineData("url=http://localhost/sandbox&format=xml", HttpStatusCode.NotImplemented)]
    [InlineData("url=http://localhost/embed/sandbox", HttpStatusCode.OK)]
    public async Task Only_runs_of_this_site_are_described(string query, HttpStatusCode status)
    {
        using var answer = await Get($"/oembed?{query}");

        Assert.Equal(status, answer.StatusCode);
    }

    [Fact]
    public async Task The_code_and_its_copy_button_come_before_the_preview_and_the_options()
    {
        var page = await _browser.Page("/embed");

        Assert.Equal(
            ["textarea", "button", "iframe", "form"],
            page.QuerySelectorAll("main textarea, main .primary, iframe, #own").Select(element => element.LocalName));
    }

    private static string Policy(HttpResponseMessage answer) =>
        Assert.Single(answer.Headers.GetValues("Content-Security-Policy"));

    private static string? SourceIn(string code)
    {
        using var document = new HtmlParser().ParseDocument(code);
        return document.QuerySelector("iframe")!.GetAttribute("src");
    }

    private Task<HttpResponseMessage> Get(string address) =>
        _browser.GetAsync(new Uri(address, UriKind.Relative), Cancel);
}
