using Interview.Playback.Runs;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Simulation.Scenarios;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Simulations;

/// <summary>Links to the former explorer open the same state on the scenario page.</summary>
[Collection(nameof(SharedApp))]
public sealed class OnePageTests(App app)
{
    private const string Run = "run=1.lock-order.2.1.detector_off.";

    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData("seed=7", null, false)]
    [InlineData("run=yes", null, false)]
    [InlineData("run=yes&at=4", "1", false)]
    [InlineData("by-hand=yes", "0", true)]
    [InlineData($"{Run}&by-hand=yes", "0", true)]
    [InlineData($"{Run}AAAA", "4", true)]
    [InlineData($"{Run}AAAA&at=1&beside=detector_on", "1", true)]
    public async Task A_link_opens_the_result_or_the_step_that_it_names(string query, string? start, bool isSteered)
    {
        var page = await _browser.Page($"/scenarios/lock-order?{query}");

        Assert.Equal(start, page.Start());
        Assert.Equal(isSteered, page.QuerySelector("#choices") is not null);
        Assert.Empty(page.QuerySelectorAll(".callout[data-kind=warning]"));
        Assert.DoesNotContain("\"type\":\"server\"", page.Source.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ring", "Keys move from n0 to n4.", "Keys move from S1 to S5.")]
    [InlineData("lost-update", "A reads counter = 0.", "Client A reads counter = 0.")]
    [InlineData("lost-update", "The store answers A.", "The database answers Client A.")]
    [InlineData("lost-update", "A write of B is lost.", "A write of Client B is lost.")]
    [InlineData("outbox-relay", "Relay A waits for relay B.", "Relay A waits for relay B.")]
    [InlineData("two-phase-commit", "C asks P1 and P3.", "The coordinator asks Orders and Stock.")]
    public void A_sentence_gets_the_names_of_the_stage(string scenario, string sentence, string named) =>
        Assert.Equal(named, new RunRenamer(Bank.Stories.Single(story => story.Slug == scenario)).Rewrite(sentence));

    [Fact]
    public void No_lane_that_has_a_name_on_the_stage_goes_by_a_code()
    {
        var wrong =
            from story in Bank.Stories
            let scenario = ScenarioCatalog.Find(story.Slug)!
            let nodes = story.Situations.SelectMany(situation => situation.Stage).SelectMany(row => row.Nodes)
            from lane in scenario.Run(Settings.Read(scenario, story.Situations[0].Settings).Settings, 1).Trace.Lanes
            let name = new RunRenamer(story).GetNodeName(lane.Id)
            where name.Length <= 2 && !nodes.Any(node => node.Name[0] == name[0] && node.Name.Length <= 3)
            select $"{story.Slug}: {name}";

        Assert.Empty(wrong);
    }

    [Theory]
    [InlineData("ask=miss", "note")]
    [InlineData("ask=miss&said=2%2F3", "right")]
    [InlineData("ask=miss&said=1%2F3", "wrong")]
    public async Task A_link_with_a_prediction_gets_its_answer(string query, string kind)
    {
        var page = await _browser.Page($"/scenarios/quorum?{query}");

        Assert.EndsWith("The answer is 2/3.", page.Words($".callout[data-kind={kind}]"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_link_that_compares_two_values_offers_them_as_presets()
    {
        var page = await _browser.Page("/scenarios/quorum?run=yes&beside=r_3");

        Assert.Equal(
            [ScenarioLink.Read("quorum?r=1").Settings.Query, ScenarioLink.Read("quorum?r=3").Settings.Query],
            page.QuerySelectorAll("[data-preset]").Select(preset => preset.GetAttribute("data-preset")));
    }

    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();
}
