using System.Collections.Immutable;
using Bunit;
using Interview.Simulation.Kernel.Runs;
using Interview.Web.Features.Scenarios;
using Interview.Web.Features.Scenarios.Search;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Scenarios;

public sealed class SearchPanelTests : BunitContext
{
    private readonly List<ImmutableArray<ushort>> _opened = [];

    public SearchPanelTests()
    {
        Services.AddSingleton(TimeProvider.System).AddSingleton<SearchQueue>();
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
    }

    [Fact]
    public void The_shortest_break_is_found_and_opened()
    {
        // Both clients have to read before either writes, and both writes have to come: all 4 steps.
        var panel = Panel("lost-update");

        Press(panel, "Find the shortest");
        panel.WaitForElement(".callout[data-kind=wrong]");
        Assert.StartsWith("Broken. In 4 steps, the fewest possible;", Said(panel), StringComparison.Ordinal);
        var played = Shown.At("lost-update").Steered(Opened(panel)).Playback();
        Assert.Equal(4, played.Length);
        Assert.Equal(PropertyStanding.Broken, played.Properties[0].Standing);
    }

    [Fact]
    public void A_promise_that_holds_in_every_state_is_proved()
    {
        var panel = Panel("lost-update", "style=atomic-increment&run=yes");

        Press(panel, "Find the shortest");

        panel.WaitForElement(".callout[data-kind=right]");
        Assert.Matches(@"^Holds\. In all \d+ states: proved for these settings\..* at most 1 in 10", Said(panel));
        Assert.DoesNotContain("Open this run", panel.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void A_bound_that_is_too_small_leaves_it_unknown()
    {
        var panel = Panel("lost-update", "style=atomic-increment&run=yes");

        panel.FindAll("input")[0].Change(3);
        Press(panel, "Find the shortest");

        panel.WaitForElement(".callout[data-kind=warning]");
        Assert.Equal(
            "Unknown. The bound of 3 states is reached, and among them nothing breaks it.", Said(panel));
    }

    [Fact]
    public void A_bound_on_the_steps_says_up_to_where_nothing_was_found()
    {
        var panel = Panel("lost-update");

        panel.FindAll("input")[1].Change(3);
        Press(panel, "Find the shortest");

        panel.WaitForElement(".callout[data-kind=warning]");
        Assert.Matches(
            @"^Unknown\. Up to 3 steps nothing breaks it; \d+ states searched\. Longer runs were not",
            Said(panel));
    }

    [Fact]
    public void A_search_from_the_moment_shown_opens_the_run_up_to_there_and_what_follows()
    {
        // Both clients have read: two writes are left.
        var panel = Panel(Shown.At("lost-update").Steered([0, 1, 0, 0], at: 2));
        panel.FindAll("select")[1].Change(nameof(SearchBegin.MomentShown));

        Press(panel, "Find the shortest");
        panel.WaitForElement(".callout");
        Assert.StartsWith("Broken. In 2 more steps from step 2, the fewest", Said(panel), StringComparison.Ordinal);

        Assert.Equal([0, 1, 0, 0], Opened(panel));
    }

    [Fact]
    public void The_scenarios_own_run_is_to_be_taken_over_before_its_moments_can_be_searched_from()
    {
        var begin = Panel("lost-update").FindAll(".select-field")[1];

        Assert.Equal("From the start", Assert.Single(begin.QuerySelectorAll("option")).TextContent);
        Assert.Contains("take the run over first", begin.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void All_schedules_are_counted_exactly()
    {
        // Three clients with two steps: 6!/2!^3 orders, and one right one for each order of the clients.
        var panel = Panel("lost-update", "clients=3&run=yes");

        Press(panel, "Count all");

        panel.WaitForElement("table");
        Assert.Equal(
            ["All runs 90 100%", "that keep the promise 6 6.6667%", "that break it 84 93.3333%"],
            panel.FindAll("tr").Select(row => string.Join(' ', row.Children.Select(cell => cell.TextContent))));
        Assert.Contains("Exactly 14/15 of all runs are wrong.", panel.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void Other_settings_forget_what_was_found()
    {
        var panel = Panel("lost-update");
        Press(panel, "Find the shortest");
        panel.WaitForElement(".callout");

        panel.Render(it => it.Add(shown => shown.State, Shown.At("lost-update", "clients=3&run=yes")));

        Assert.Empty(panel.FindAll(".callout"));
    }

    private IRenderedComponent<SearchPanel> Panel(string scenario, string query = "run=yes") =>
        Panel(Shown.At(scenario, query));

    private IRenderedComponent<SearchPanel> Panel(ScenarioState state) =>
        Render<SearchPanel>(it => it
            .Add(shown => shown.State, state)
            .Add(shown => shown.Opened, _opened.Add));

    /// <summary>The choices of the run that is opened, once the page has heard of it: it may be busy.</summary>
    private ImmutableArray<ushort> Opened(IRenderedComponent<SearchPanel> panel)
    {
        Press(panel, "Open this run");
        panel.WaitForState(() => _opened.Count > 0);
        return Assert.Single(_opened);
    }

    private static void Press(IRenderedComponent<SearchPanel> panel, string button) => panel.FindAll("button")
        .Single(one => one.TextContent.Trim().StartsWith(button, StringComparison.Ordinal))
        .Click();

    private static string Said(IRenderedComponent<SearchPanel> panel) => panel.Find(".callout p").TextContent;
}
