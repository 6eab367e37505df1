using System.Net;
using System.Text.Json.Nodes;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Shared.Scheduling;

namespace Interview.Web.Tests.Simulations;

[Collection(nameof(SharedApp))]
public sealed class SandboxAddressTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData("/sandbox/stretch?system=paxos&acts=900c1&from=1000&until=3000", "\"frames\":[{")]
    [InlineData("/sandbox/search?rule=blind", "Saved writes survive")]
    public async Task The_same_address_gets_the_same_answer_and_no_cookie(string address, string part)
    {
        var (first, second) = (await Get(address), await Get(address));

        Assert.Contains(part, first.Text, StringComparison.Ordinal);
        Assert.Equal((HttpStatusCode.OK, first.Text, false), second);
    }

    [Theory]
    [InlineData("servers=8", "3 to 7 servers")]
    [InlineData("servers=two", "3 to 7 servers")]
    [InlineData("system=zab", "raft, paxos")]
    [InlineData("system=paxos&rule=blind", "right, own, forget")]
    [InlineData("seed=-1", "The seed")]
    [InlineData("acts=10c5", "Fault 1 names an unknown server")]
    [InlineData("acts=10x1-1", "two different servers")]
    [InlineData("acts=10c1_9s1", "Fault 2 is earlier")]
    [InlineData("acts=600001c1", "10 minutes")]
    [InlineData("acts=crash", "such as 1200c0")]
    [InlineData("from=599000&until=600001", "at most 10 minutes")]
    [InlineData("until=20001", "at most 20 seconds")]
    [InlineData("from=5&until=4", "isn't earlier")]
    public async Task An_address_past_the_limits_is_refused_with_the_reason(string query, string reason)
    {
        var (status, text, _) = await Get($"/sandbox/stretch?{query}");

        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.Contains(reason, (string?)JsonNode.Parse(text)!["refusal"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(300, HttpStatusCode.OK)]
    [InlineData(301, HttpStatusCode.BadRequest)]
    public async Task A_run_has_at_most_300_acts(int acts, HttpStatusCode expected)
    {
        var written = string.Join('_', Enumerable.Repeat("599999x0-1", acts));

        var (status, _, _) = await Get($"/sandbox/stretch?acts={written}");

        Assert.Equal(expected, status);
    }

    [Fact]
    public async Task A_segment_is_refused_while_the_scheduler_is_full()
    {
        var (status, text, _) = await FullQueue.During(app.Services, () => Get("/sandbox/stretch?until=1000"));

        Assert.Equal(HttpStatusCode.ServiceUnavailable, status);
        Assert.Contains("Many people are waiting", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_page_hands_the_run_of_its_address_to_the_script()
    {
        var page = await _browser.Page("/sandbox?system=swim&acts=900c1");

        var stage = page.QuerySelector("sandbox-stage")!;
        Assert.Equal(("swim", "900c1"), (stage.GetAttribute("data-system"), stage.GetAttribute("data-acts")));
    }

    [Fact]
    public async Task A_link_that_cannot_be_played_says_why_above_a_new_run()
    {
        var page = await _browser.Page("/sandbox?servers=99");

        Assert.Contains("3 to 7 servers", page.QuerySelector(".callout")!.TextContent, StringComparison.Ordinal);
        Assert.Equal("5", page.QuerySelector("sandbox-stage")!.GetAttribute("data-servers"));
    }

    private async Task<(HttpStatusCode Status, string Text, bool HasCookie)> Get(string address)
    {
        var cancel = TestContext.Current.CancellationToken;
        using var response = await _browser.GetAsync(new Uri(address, UriKind.Relative), cancel);
        var text = await response.Content.ReadAsStringAsync(cancel);
        return (response.StatusCode, text, response.Headers.Contains("Set-Cookie"));
    }
}
