using System.Text.RegularExpressions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Today;

/// <summary>Has its own app, because one test kills it.</summary>
public sealed partial class ExplainTests(Chromium chromium, AppProcess app)
    : BrowserTest(chromium, app), IClassFixture<AppProcess>
{
    private const string Url = "/explain/replication/quorum";

    [Fact]
    public async Task A_decision_that_works_and_its_pushback_are_answered_by_keyboard()
    {
        await Page.GotoAsync(Url);

        await Decide("ArrowLeft", "ArrowLeft", "Tab", "ArrowRight", "Enter");
        await PressAt("That works.", "Enter");

        await Expect(Page.Locator(".answer-comparison h2")).ToHaveTextAsync("A strong answer");
    }

    [Fact]
    public async Task A_decision_that_breaks_is_fixed_by_keyboard()
    {
        await Page.GotoAsync(Url);
        await Decide("ArrowLeft", "ArrowLeft", "Tab", "Space", "Enter");
        await PressAt("That breaks.", "Enter");
        await PressAt("The 30-second answer");

        await Page.TabInto("[name=control-1]");
        await Press("ArrowRight");

        await Expect(Page.Locator(".fix")).ToHaveTextAsync("That works.");
        await Expect(Page.Locator("[name=control-1][value='1']")).ToBeFocusedAsync();
        await Page.Keyboard.PressAsync("Enter");
        await PressAt("Answer · Quorums");
    }

    [Fact]
    public async Task A_decision_whose_run_was_shown_survives_a_killed_server()
    {
        await Page.GotoAsync(Url);
        await Decide("Space", "Tab", "Space", "Enter");
        await Expect(Page.Locator("scenario-widget[data-outcome=breaks]")).ToBeVisibleAsync();
        var address = Page.Url;

        await Page.GotoAsync("about:blank");
        await App.Kill();
        await App.Start();
        await Page.GotoAsync(address);

        await PressAt("That breaks.", "Enter");
        await Expect(Page.Locator(".take-input :checked[value='0']")).ToHaveCountAsync(2);
    }

    [Fact]
    public async Task A_waiting_card_of_a_race_shares_the_rows_of_its_board()
    {
        await Page.GotoAsync("/explain/concurrency/write-skew");
        await Page.GetByLabel("Read Committed").CheckAsync();
        await Page.GetByLabel("Every row that it counts").CheckAsync();

        await Page.GetByRole(AriaRole.Button, new() { Name = "Run it" }).ClickAsync();

        await Expect(Page.Locator(".race-card:has(.race-wait)")).ToHaveCSSAsync("grid-template-rows", SubgridRegex());
    }

    [GeneratedRegex("^subgrid", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex SubgridRegex();

    private async Task Decide(params string[] keys)
    {
        await PressAt("How many replicas");
        await Page.TabInto("[name=control-0]");
        await Press(keys);
    }

    private async Task PressAt(string heading, params string[] keys)
    {
        await Expect(Page.GetByRole(AriaRole.Heading, new() { Name = heading })).ToBeFocusedAsync();
        await Page.UntilReady();
        await Press(keys);
    }

    private async Task Press(params string[] keys)
    {
        foreach (var key in keys)
        {
            await Page.Keyboard.PressAsync(key);
        }
    }
}
