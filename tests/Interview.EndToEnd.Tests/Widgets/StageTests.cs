using System.Text.RegularExpressions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Widgets;

/// <summary>Tests client-side scenario playback. Reduced motion is on.</summary>
public sealed class StageTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private ILocator Step => Page.Locator(".promise small");

    private ILocator Picture => Page.Locator(".floor [role=img]");

    [Fact]
    public async Task The_keys_step_through_a_run_at_once()
    {
        await PlayStepByStep("/scenarios/lock-order");

        await Page.Keyboard.PressAsync("ArrowRight");
        await Expect(Step).ToHaveTextAsync("Step 1 of 3");
        await Page.Keyboard.PressAsync("ArrowRight");
        await Page.Keyboard.PressAsync("ArrowLeft");
        await Expect(Step).ToHaveTextAsync("Step 1 of 3");
        await Page.Keyboard.PressAsync("ArrowLeft");
        await Page.Keyboard.PressAsync(" ");
        await Expect(Page.GetByRole(AriaRole.Button, new() { Name = "Pause" })).ToBeVisibleAsync();
    }

    [Fact]
    public async Task With_less_motion_nothing_plays_by_itself_and_each_step_is_there_at_once()
    {
        await PlayStepByStep("/scenarios/quorum?w=2&r=2");
        await Expect(Page.GetByRole(AriaRole.Button, new() { Name = "Play" })).ToBeVisibleAsync();

        await Page.Keyboard.PressAsync("ArrowRight");

        Assert.Contains("saved", await Picture.TextContentAsync(), StringComparison.Ordinal);
        await Expect(Page.GetByRole(AriaRole.Button, new() { Name = "Play" })).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_playing_story_ends_with_what_to_say()
    {
        await Page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.NoPreference });
        await Page.Clock.InstallAsync();
        await PlayStepByStep("/scenarios/quorum?w=1&r=1");
        await Expect(Page.Locator("[data-playing]")).ToBeVisibleAsync();

        await Page.Clock.RunForAsync(70_000);

        await Expect(Picture)
            .ToHaveAccessibleNameAsync(new Regex("sees old", RegexOptions.None, Regex.InfiniteMatchTimeout));
        await Expect(Page.Locator(".last").GetByText("Say this in the interview")).ToBeVisibleAsync();
    }

    private async Task PlayStepByStep(string url)
    {
        await Page.GotoAsync(url);
        await Page.UntilReady();
        await Page.GetByRole(AriaRole.Link, new() { Name = "Play", Exact = true }).ClickAsync();
        await Expect(Page.Locator("scenario-stage")).ToBeFocusedAsync();
        await Page.UntilReady();
        await Expect(Picture.Locator("*").First).ToBeAttachedAsync();
    }
}
