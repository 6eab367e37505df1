using System.Net;
using System.Text.Json.Nodes;
using Interview.Questions;
using Interview.Simulation.Scenarios;
using Interview.Web.Shared.Scheduling;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Simulations;

[Collection(nameof(SharedApp))]
public sealed class ScenarioPageTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData("n=9", "n=7", "1 to 7")]
    [InlineData("n=3&w=5", "w=3", "1 to 3")]
    [InlineData("n=3&down=-1", "down=0", "0 to 3")]
    [InlineData("sloppy=perhaps", "sloppy=off", "so “no” is used")]
    public async Task A_setting_outside_its_range_is_the_nearest_one_and_said(string query, string shown, string said)
    {
        var page = await _browser.Page($"/scenarios/quorum?{query}");

        var (name, value) = (shown.Split('=')[0], shown.Split('=')[1]);
        var notice = Assert.Single(page.QuerySelectorAll("#notices .callout[data-kind=warning]"));
        Assert.Contains(said, notice.TextContent, StringComparison.Ordinal);
        if (name != "sloppy")
        {
            Assert.Equal(value, page.QuerySelector($"form input[name={name}]")!.GetAttribute("value"));
        }
    }

    [Fact]
    public async Task A_page_stays_light_at_the_highest_rate()
    {
        var page = await _browser.Page("/scenarios/stampede?rate=10000&recompute=5000&policy=xfetch&beta=4");

        Assert.InRange(page.Source.Text.Length, 1, 500_000);
    }

    [Fact]
    public async Task A_full_queue_refuses_a_page_immediately_and_serves_it_once_there_is_room()
    {
        const string Url = "/scenarios/quorum?n=7&w=6";
        var cancel = TestContext.Current.CancellationToken;
        var scheduler = app.Services.GetRequiredService<ComputationScheduler>();
        var crowd = Enumerable.Range(0, JobQueue.MaxJobs * JobQueue.SmallJobFactor)
            .Select(number => scheduler.AcquireSlot(new Requester($"{number}"), cancel))
            .ToList();

        using var refused = await _browser.GetAsync(Url, cancel);
        foreach (var slot in crowd)
        {
            (await slot).Dispose();
        }

        using var served = await _browser.GetAsync(Url, cancel);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);
        Assert.Equal(HttpStatusCode.OK, served.StatusCode);
    }

    [Fact]
    public async Task A_setting_that_does_not_exist_is_said_as_text()
    {
        var page = await _browser.Page("/scenarios/quorum?%3Cb%3Eq=1");

        Assert.Contains(
            "<b>q", Assert.Single(page.QuerySelectorAll(".callout")).TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_scenario_opens_with_the_first_situation_of_its_story_and_no_circuit()
    {
        foreach (var scenario in ScenarioCatalog.All)
        {
            var page = await _browser.Page($"/scenarios/{scenario.Id}");

            var first = page.QuerySelector("[data-preset]")!;
            Assert.Equal("true", first.GetAttribute("aria-current"));

            // The live cluster has too many events to list.
            var lanes = page.QuerySelectorAll(".events .lane-heads .name, .race-client");
            Assert.Equal(scenario.Id != "raft-election", lanes.Length > 0);
            Assert.DoesNotContain("\"type\":\"server\"", page.Source.Text, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("/scenarios/quorum", "/sandbox?system=quorum&servers=3")]
    [InlineData("/guides/consensus/raft-election", "/sandbox?system=raft")]
    [InlineData("/sandbox", "/scenarios/raft-election")]
    [InlineData("/sandbox", "/guides/consensus/raft-election")]
    public async Task A_scenario_its_guide_and_the_sandbox_link_to_each_other(string from, string to) =>
        Assert.NotNull((await _browser.Page(from)).QuerySelector($"main a[href='{to}']"));

    [Theory]
    [InlineData("/scenarios/ring", "change=none")]
    [InlineData("/scenarios/ring?n=5", "scheme=mod&n=5&change=add")]
    [InlineData("/scenarios/raft-election?w=1", "view=odds")]
    [InlineData("/embed/scenarios/two-phase-commit", "crash=p3")]
    [InlineData("/embed/scenarios/circuit-breaker", "breaker=consecutive&rate=100")]
    [InlineData("/embed/scenarios/saga", "n=3&k=3&q=0.5")]
    public async Task Only_a_pages_bare_url_opens_on_a_new_preset(string url, string settings)
    {
        var frame = (await _browser.Page(url)).QuerySelector("scenario-widget")!.GetAttribute("data-frame")!;

        Assert.Contains(settings, (string)JsonNode.Parse(frame)!["query"]!, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ring", "S1")]
    [InlineData("saga", "Hotel")]
    [InlineData("two-phase-commit", "Orders")]
    [InlineData("circuit-breaker", "App")]
    [InlineData("raft-election", "S2")]
    public async Task An_embed_renames_the_nodes_that_it_did_before_the_presets_changed(string id, string node)
    {
        var page = await _browser.Page($"/embed/scenarios/{id}?name.{node}=Zed&step=0");

        Assert.Contains("Zed", page.Scene().GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Every_setting_has_a_form_field_and_words_for_its_values()
    {
        foreach (var story in app.Services.GetRequiredService<QuestionBank>().Stories)
        {
            var parameters = ScenarioCatalog.Find(story.Slug)!.Parameters;
            var keys = parameters.OfType<OneOf>()
                .SelectMany(choice => choice.Values.Select(value => $"{choice.Name}={value}"))
                .Concat(parameters.Select(parameter => parameter.Name));
            var page = await _browser.Page($"/scenarios/{story.Slug}");

            Assert.Empty(keys.Except(story.Words.Keys));
            Assert.All(parameters, each => Assert.NotNull(page.QuerySelector($"form[method=get] [name={each.Name}]")));
        }
    }
}
