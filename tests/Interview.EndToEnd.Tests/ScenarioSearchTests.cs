using System.Text.RegularExpressions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests;

public sealed class ScenarioSearchTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private ILocator Search => Page.Locator(".search");

    private ILocator Found => Search.Locator(".callout");

    [Fact]
    public async Task The_shortest_run_that_breaks_a_promise_is_found_and_played_in_view()
    {
        await Page.GotoAsync("/scenarios/lock-order?run=yes");

        await Press("Find the shortest");
        await Expect(Found).ToContainTextAsync("Broken. In 2 steps, the fewest possible");
        await Press("Open this run");

        // Its choices are the link's last part: T1 takes its first lock, then T2 its own.
        await Expect(Page).ToHaveURLAsync(new Regex(@"\.AB&", RegexOptions.None, TimeSpan.FromSeconds(1)));
        await Expect(Page.Locator(".player")).ToBeFocusedAsync();
        await Expect(Page.Locator(".player .space-time")).ToBeInViewportAsync(new() { Ratio = 0.9f });
        await Expect(Page.Locator(".slider output")).ToHaveTextAsync("Step 2 of 2");
        Assert.Empty(await Axe.Findings(Page, "a run found by a search"));
    }

    [Fact]
    public async Task A_search_that_is_cancelled_leaves_it_unknown()
    {
        await Page.GotoAsync("/scenarios/quorum-inversion?n=5&w=3&r=3&write-back=on&run=yes");

        await Search.GetByLabel("States at most").FillAsync("500000");
        await Press("Find the shortest");
        await Press("Cancel");

        await Expect(Found).ToContainTextAsync("Unknown. Cancelled");
    }

    [Fact]
    public async Task A_wrong_prediction_leads_to_the_nearest_settings_in_which_it_is_right()
    {
        await Page.GotoAsync("/scenarios/quorum?n=3&w=1&r=1&ask=miss");
        await Page.GetByLabel("Your prediction").FillAsync("1/3");
        await Page.GetByRole(AriaRole.Button, new() { Name = "Run", Exact = true }).ClickAsync();

        await Expect(Page.GetByText("Not quite")).ToBeVisibleAsync();
        await Expect(Page.GetByText("your answer would be correct")).ToContainTextAsync("2” instead of “1”");
        await Page.GetByText("Open these settings").ClickAsync();

        await Expect(Page.GetByText("You called it", new() { Exact = true })).ToBeVisibleAsync();
        await Expect(Page.Locator("#set-w")).ToHaveValueAsync("2");
    }

    [Fact]
    public async Task Two_runs_stand_beside_each_other_and_step_together()
    {
        await Page.GotoAsync("/scenarios/quorum?n=3&w=1&r=1&run=yes");
        var compare = Page.Locator(".side-by-side");

        await compare.GetByLabel("Change").SelectOptionAsync("r");
        await Expect(compare.Locator("figure")).ToHaveCountAsync(2);
        await compare.GetByText("To the first difference").ClickAsync();

        await Expect(Page).ToHaveURLAsync(
            new Regex("at=.*beside=r_2|beside=r_2.*at=", RegexOptions.None, TimeSpan.FromSeconds(1)));
        await Expect(compare.Locator("[role=status]")).ToContainTextAsync("Both stand after");
        await Page.EvaluateAsync("scrollTo(0, 0)"); // else axe counts what's scrolled under the player's bar
        Assert.Empty(await Axe.Findings(Page, "two runs side by side"));
    }

    private Task Press(string button) =>
        Search.GetByRole(AriaRole.Button, new() { Name = button }).ClickAsync();
}
