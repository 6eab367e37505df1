using Interview.Architecture.Tests;
using Interview.Playback.Narrators;
using Interview.Playback.Widgets;
using Interview.Questions.Tests;
using Interview.Simulation.Scenarios;
using Interview.Web.Simulations.Widgets;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Simulations;

public sealed class FigureSlotTests(FigureSlotTests.RewordedApp app) : IClassFixture<FigureSlotTests.RewordedApp>
{
    private readonly HttpClient _browser = app.CreateClient();

    private static IEnumerable<IScenario> Scenarios => Sweep.Sample(ScenarioCatalog.All);

    [Fact]
    public async Task A_figure_keeps_its_words_when_a_control_changes_and_no_other_widget_gets_them()
    {
        var widget = (await _browser.Page("/docs/page")).QuerySelector("scenario-widget")!;
        var slots = widget.GetAttribute("data-url")!.Split('?')[1];

        Assert.Contains("old user name", widget.TextContent, StringComparison.Ordinal);
        Assert.Contains("old user name", await GetFrames(slots), StringComparison.Ordinal);
        Assert.Contains("old price", await GetFrames(""), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_full_scenario_opens_on_the_same_settings_without_a_warning()
    {
        var link = (await _browser.Page("/docs/page")).QuerySelector(".widget-actions a")!;

        var page = await _browser.Page(link.GetAttribute("href")!);

        Assert.Empty(page.QuerySelectorAll("#notices .callout"));
        Assert.Equal("holds", page.QuerySelector("scenario-widget")!.GetAttribute("data-outcome"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("%3Cb%3E")]
    [InlineData("[ttl|x]")]
    [InlineData("a+phrase+that+goes+on+for+longer+than+the+sixty+characters+allowed")]
    public async Task An_invalid_value_is_ignored(string value) =>
        Assert.Equal(await GetFrames(""), await GetFrames($"slot.item={value}"));

    [Theory]
    [InlineData("cut")]
    [InlineData("read")]
    [InlineData("1")]
    [InlineData("-")]
    [InlineData("a -x b")]
    [InlineData("café's")]
    [InlineData("a phrase that goes on for nearly all of the sixty characters")]
    [Trait("Category", "Sampled")]
    public void Awkward_words_change_no_outcome(string value) => Assert.All(Scenarios, scenario =>
    {
        var frames = new WidgetFrameCache(ShippedContent.Bank);
        var key = FrameKey.Parse(scenario, "");
        var slots = Narrator.Create(story: null, key.Settings, scenario.Run(key.Settings, key.Seed)).Slots;
        var query = FigureSlots.Filter(string.Join('&', slots.Select(slot => $"slot.{slot.Name}={value}")));

        Assert.Equal(frames.GetOrCreate(key).Outcome, frames.GetOrCreate(key with { Slots = query }).Outcome);
    });

    [Theory]
    [InlineData("slot.actor=reader", "The run has no slot \"actor\".")]
    [InlineData("slot.item=%3Cb%3E", "The slot \"item\" isn't valid.")]
    public void Lint_reports_an_unknown_or_invalid_slot_on_its_line(string query, string problem)
    {
        using var folder = new ContentFolder().Write("docs/page.md", CreatePage(query));

        var fault = Assert.Single(FigureSlots.FindFaults(folder.Load()));

        Assert.Equal(problem, fault.Problem);
        Assert.Equal(6, fault.Line);
    }

    [Fact]
    public void The_shipped_figures_fill_only_slots_that_exist() =>
        Assert.Empty(FigureSlots.FindFaults(ShippedContent.Bank));

    private static string CreatePage(string query) =>
        $"---\ntitle: T\nsummary: S.\n---\n\n[A slow reader](/scenarios/cache-race?{query})\n";

    private Task<string> GetFrames(string slots) => _browser.GetStringAsync(
        new Uri($"/scenarios/cache-race/frames?{slots}&with=ttl=30", UriKind.Relative),
        TestContext.Current.CancellationToken);

    /// <summary>A bank with a figure that fills a slot.</summary>
    public sealed class RewordedApp : SmallApp
    {
        public RewordedApp()
        {
            Bank.Write("docs/page.md", CreatePage("policy=lease&slot.item=user+name"));
        }
    }
}
