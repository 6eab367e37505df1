using System.Net;
using System.Text.Json.Nodes;
using Interview.Questions.Checking;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Simulations;

[Collection(nameof(SharedApp))]
public sealed class WidgetEndpointTests(App app)
{
    private readonly HttpClient _client = app.CreateClient();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/guides/consensus/paxos", true)]
    [InlineData("/guides/load/hot-key", false)]
    public async Task A_guides_widget_says_who_is_who_unless_it_has_the_guides_own_names(string path, bool hasLead)
    {
        var widget = (await _client.Page(path)).QuerySelector(".compact-widget")!;

        Assert.Equal(hasLead, widget.QuerySelector(".widget-lead") is not null);
    }

    // With W = 3 of N = 5, a read overlaps from R = 3. With one replica down, R = 5 fails.
    [Fact]
    public async Task A_sweep_returns_a_frame_for_each_change_in_order()
    {
        var frames = await GetFrames("/scenarios/quorum/frames?settings=n=5%26w=3%26down=1&with=r=2&with=r=3&with=r=5");

        Assert.Equal(["breaks", "holds", "unavailable"], frames.Select(frame => (string?)frame!["outcome"]));
    }

    [Fact]
    public async Task A_frame_names_the_settings_that_it_was_computed_for()
    {
        var frames = await GetFrames("/scenarios/quorum/frames?settings=w=3%26r=x%26selected=x&with=n=2");

        Assert.Equal(ScenarioLink.Read("quorum?n=2&w=2").Settings.Query, (string?)Assert.Single(frames)!["query"]);
    }

    [Theory]
    [InlineData("quorum", 200, HttpStatusCode.OK)]
    [InlineData("quorum", 201, HttpStatusCode.BadRequest)]
    [InlineData("unknown", 1, HttpStatusCode.NotFound)]
    public async Task A_sweep_is_bounded(string scenario, int count, HttpStatusCode status)
    {
        var url = $"/scenarios/{scenario}/frames?{string.Join('&', Enumerable.Repeat("with=w=2", count))}";

        using var response = await _client.GetAsync(new Uri(url, UriKind.Relative), Cancel);

        Assert.Equal(status, response.StatusCode);
    }

    [Fact]
    public async Task The_node_names_of_an_embed_reach_only_its_own_frames()
    {
        var renamed = await GetFrames("/embed/scenarios/quorum/frames?name.S1=db-east&with=n=6");
        var plain = await GetFrames("/scenarios/quorum/frames?with=n=6");

        Assert.Contains("db-east", renamed.ToJsonString(), StringComparison.Ordinal);
        Assert.DoesNotContain("db-east", plain.ToJsonString(), StringComparison.Ordinal);
    }

    private async Task<JsonArray> GetFrames(string url) =>
        JsonNode.Parse(await _client.GetStringAsync(new Uri(url, UriKind.Relative), Cancel))!.AsArray();
}
