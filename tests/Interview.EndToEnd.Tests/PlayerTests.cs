using System.Text.RegularExpressions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests;

public sealed class PlayerTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string LostUpdate = "/scenarios/lost-update?run=yes";

    private ILocator Position => Page.Locator(".slider output");

    private ILocator Diagram => Page.GetByRole(AriaRole.Listbox);

    [Fact]
    public async Task A_run_plays_to_its_end_and_goes_back_by_a_step()
    {
        await Page.GotoAsync(LostUpdate);
        await TakeOver();
        await Page.GetByLabel("Speed").SelectOptionAsync("4");
        await Press("To the start");
        await Expect(Position).ToHaveTextAsync("Step 0 of 4");
        await Press("Play");

        await Expect(Position).ToHaveTextAsync("Step 4 of 4");
        await Expect(Page.Locator(".play-properties")).ToContainTextAsync("Broken at step 4");

        await Press("One step back");
        await Expect(Position).ToHaveTextAsync("Step 3 of 4");
        await Expect(Page.Locator(".play-properties")).ToContainTextAsync("Kept so far");
        await Expect(Page).ToHaveURLAsync(new Regex("at=3", RegexOptions.None, TimeSpan.FromSeconds(1)));
    }

    [Fact]
    public async Task The_keys_of_a_player_move_through_the_run()
    {
        await Page.GotoAsync(LostUpdate);
        await TakeOver();
        await Expect(Position).ToHaveTextAsync("Step 4 of 4");

        await Page.Keyboard.PressAsync("Home");
        await Expect(Position).ToHaveTextAsync("Step 0 of 4");
        await Page.Keyboard.PressAsync("ArrowRight");
        await Expect(Position).ToHaveTextAsync("Step 1 of 4");
        await Page.Keyboard.PressAsync("End");
        await Expect(Position).ToHaveTextAsync("Step 4 of 4");
        await Page.Keyboard.PressAsync("ArrowLeft");
        await Expect(Position).ToHaveTextAsync("Step 3 of 4");
        await Page.Keyboard.PressAsync(" ");
        await Expect(Position).ToHaveTextAsync("Step 4 of 4");
    }

    [Fact]
    public async Task A_message_is_chosen_in_the_diagram_by_keyboard_alone()
    {
        await Page.GotoAsync("/scenarios/two-phase-commit?run=yes");
        await TakeOver();
        await Page.Keyboard.PressAsync("1");
        await Expect(Page.Locator(".moment")).ToContainTextAsync("C asks P1 for its vote.");
        await TabTo(Diagram);

        await Page.Keyboard.PressAsync("ArrowDown");
        await Page.Keyboard.PressAsync("ArrowDown");
        await Page.Keyboard.PressAsync("Enter");
        var choices = Page.Locator(".message-choices");
        await Expect(choices.GetByRole(AriaRole.Button).First).ToBeFocusedAsync();
        await Page.Keyboard.PressAsync("Escape");
        await Expect(choices).ToHaveCountAsync(0);
        await Expect(Diagram).ToBeFocusedAsync();

        await Page.Keyboard.PressAsync("Enter");
        await Expect(choices.GetByRole(AriaRole.Button).First).ToBeFocusedAsync();
        await Page.Keyboard.PressAsync("Enter");

        await Expect(Page.Locator(".moment")).ToContainTextAsync("P1 votes yes.");
        await Expect(Diagram).ToBeFocusedAsync();
    }

    [Fact]
    public async Task A_click_on_an_event_goes_to_its_moment()
    {
        await Page.GotoAsync(LostUpdate);
        await Expect(Page.GetByRole(AriaRole.Button, new() { Name = "Take control" })).ToBeEnabledAsync();

        // The rows are 24 pixels apart: this is the second one.
        await Page.Locator(".touch").ClickAsync(new() { Position = new() { X = 300, Y = 48 } });

        await Expect(Position).ToHaveTextAsync("Step 2 of 17");
    }

    [Fact]
    public async Task Another_choice_in_the_past_can_be_taken_back()
    {
        await Page.GotoAsync(LostUpdate);
        await TakeOver();
        await Page.Keyboard.PressAsync("Home");
        await Page.Keyboard.PressAsync("ArrowRight");
        await Expect(Position).ToHaveTextAsync("Step 1 of 4");
        await Page.Keyboard.PressAsync("1");

        await Expect(Page.Locator(".run-origin")).ToContainTextAsync("You left the earlier run at step 1.");
        await Expect(Position).ToHaveTextAsync("Step 2 of 2");

        await Press("Go back to it");
        await Expect(Position).ToHaveTextAsync("Step 1 of 4");
    }

    [Fact]
    public async Task A_link_shows_the_same_run_in_another_browser()
    {
        await Page.GotoAsync(LostUpdate);
        await TakeOver();
        await Page.Keyboard.PressAsync("ArrowLeft");
        await Expect(Position).ToHaveTextAsync("Step 3 of 4");
        var link = await Page.GetByLabel("Share this moment").InputValueAsync();

        var other = await Arrive();
        await other.Page.GotoAsync(link);

        await Expect(other.Page.Locator(".slider output")).ToHaveTextAsync("Step 3 of 4");
        await Expect(other.Page.Locator(".share code")).ToHaveTextAsync(
            await Page.Locator(".share code").InnerTextAsync());
    }

    [Theory]
    [InlineData("Random run")]
    [InlineData("Back to the example")]
    [InlineData("Predict again")]
    [InlineData("Another")]
    public async Task Back_returns_to_an_own_run_that_something_else_has_replaced(string button)
    {
        var link = await SteerThreeSteps();
        await Page.GotoAsync(link);

        await Press(button);
        await Expect(Page).Not.ToHaveURLAsync(link);
        await Page.GoBackAsync();

        await Expect(Page.GetByLabel("Share this moment")).ToHaveValueAsync(link);
    }

    [Fact]
    public async Task Another_setting_offers_the_way_back_to_an_own_run_and_so_does_the_browser()
    {
        var link = await SteerThreeSteps();
        var more = Page.Locator(".settings [data-adds='1']:enabled").First;

        await more.ClickAsync();
        await Expect(Page).Not.ToHaveURLAsync(new Regex("run=", RegexOptions.None, TimeSpan.FromSeconds(1)));
        await Page.GoBackAsync();
        await Expect(Page.GetByLabel("Share this moment")).ToHaveValueAsync(link);

        await more.ClickAsync();
        await Press("Back to your run");
        await Expect(Page.GetByLabel("Share this moment")).ToHaveValueAsync(link);
    }

    [Theory]
    [InlineData(1280, 900)]
    [InlineData(390, 844)]
    public async Task The_choices_stay_in_their_place_on_the_screen(int width, int height)
    {
        await Page.SetViewportSizeAsync(width, height);
        await Page.GotoAsync("/scenarios/paxos?run=yes");
        await Press("To the start");
        await TakeOver();
        var first = Page.Locator(".play-choices button").First;
        HashSet<float> places = [];

        for (var step = 1; step <= 8; step++)
        {
            await Expect(first).ToBeInViewportAsync(new() { Ratio = 1 });
            await Page.Keyboard.PressAsync("1");
            await Expect(Position).ToContainTextAsync($"Step {step} of");
            places.Add((await Page.Locator(".play-choices").BoundingBoxAsync())!.Y);
        }

        Assert.InRange(places.Max() - places.Min(), 0, 2);
    }

    [Fact]
    public async Task A_played_page_has_no_finding()
    {
        List<string> findings = [];
        await Page.GotoAsync("/scenarios/raft-figure8?run=yes");
        await Expect(Page.GetByRole(AriaRole.Button, new() { Name = "Take control" })).ToBeEnabledAsync();
        findings.AddRange(await Axe.Findings(Page, "own run"));

        await TakeOver();
        await Page.Keyboard.PressAsync("1");
        await Expect(Position).ToHaveTextAsync("Step 1 of 1");
        findings.AddRange(await Axe.Findings(Page, "by hand"));

        await Page.Keyboard.PressAsync("ArrowLeft");
        await Expect(Position).ToHaveTextAsync("Step 0 of 1");
        await Page.Keyboard.PressAsync("2");
        await Expect(Page.Locator(".run-origin")).ToContainTextAsync("You left");
        await TabTo(Diagram);
        await Page.Keyboard.PressAsync("ArrowDown");
        findings.AddRange(await Axe.Findings(Page, "left for another future"));

        Assert.True(findings.Count == 0, string.Join('\n', findings));
    }

    private Task Press(string button) =>
        Page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    /// <summary>The player has the focus then, and its keys work.</summary>
    private async Task TakeOver()
    {
        await Press("Take control");
        await Expect(Page.GetByRole(AriaRole.Heading, new() { Name = "Your own run" })).ToBeVisibleAsync();
        await Expect(Page.Locator(".player")).ToBeFocusedAsync();
    }

    /// <summary>Returns the link to the run.</summary>
    private async Task<string> SteerThreeSteps()
    {
        await Page.GotoAsync("/scenarios/raft-election?run=yes");
        await TakeOver();
        for (var step = 1; step <= 3; step++)
        {
            await Page.Keyboard.PressAsync("1");
            await Expect(Position).ToHaveTextAsync($"Step {step} of {step}");
        }

        return await Page.GetByLabel("Share this moment").InputValueAsync();
    }

    private async Task TabTo(ILocator target)
    {
        const int Stops = 150;
        for (var i = 0; i < Stops && !await target.EvaluateAsync<bool>("it => it === document.activeElement"); i++)
        {
            await Page.Keyboard.PressAsync("Tab");
        }

        await Expect(target).ToBeFocusedAsync();
    }
}
