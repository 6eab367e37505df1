using System.Text.RegularExpressions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Widgets;

/// <summary>Tests client-side scenario playback. Reduced motion is on.</summary>
public sealed class StageTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    /// <summary>The deciding moment's sentence, and all that follow it.</summary>
    private const string Outcome = """
        ({ scene: { moments } }) =>
            moments.slice(moments.findIndex(one => one.isKept !== undefined)).map(one => one.happens)
        """;

    private ILocator Step => Page.Locator(".promise small");

    private ILocator Picture => Page.Locator(".floor [role=img]");

    [Theory]
    [InlineData("/scenarios/quorum")]
    [InlineData("/scenarios/lease-and-fence")]
    [InlineData("/scenarios/retry-storm")]
    [InlineData("/scenarios/pbs")]
    public async Task The_stage_does_not_show_the_ending_before_the_guess(string address)
    {
        await PlayStepByStep(address);
        for (var steps = 0; steps < 10 && !await Page.Locator(".guess").IsVisibleAsync(); steps++)
        {
            await Page.GetByLabel("Next step").ClickAsync();
        }

        await Expect(Page.Locator(".guess")).ToBeVisibleAsync();
        var outcome = await Page.Locator("scenario-stage").EvaluateAsync<string[]>(Outcome);
        var heard = await Page.Locator(".widget-stage").AriaSnapshotAsync();
        string[] answers = [.. outcome, "Invariant broken", "Invariant held", "Say this in the interview", "Don't say"];
        Assert.All(answers, answer => Assert.DoesNotContain(answer, heard, StringComparison.Ordinal));
        await Expect(Page.Locator("[data-breaks]")).ToHaveCountAsync(0);

        await Page.GetByLabel("Step", new() { Exact = true }).PressAsync("End");
        await Expect(Page.Locator("scenario-stage")).ToHaveAttributeAsync("data-promise", "broken");
        await Expect(Page.Locator(".called")).ToBeEmptyAsync();
    }

    [Fact]
    public async Task A_gallery_card_draws_its_picture()
    {
        await Page.GotoAsync("/scenarios");

        await Expect(Page.Locator("[data-scenario=saga] stage-still")).ToContainTextAsync("booked");
    }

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
    public async Task A_run_that_was_played_to_its_end_is_done()
    {
        await PlayStepByStep("/scenarios/quorum");
        var done = Page.GetByRole(AriaRole.Button, new() { Name = "Done", Exact = true });

        await Page.Keyboard.PressAsync("ArrowRight");
        await Expect(Step).ToHaveTextAsync("Step 1 of 3");
        await Expect(done).ToHaveCountAsync(0);
        await Page.Keyboard.PressAsync("End");

        await Expect(done).ToHaveAttributeAsync("aria-pressed", "true");
        await Page.ReloadAsync();
        await Expect(done).ToHaveAttributeAsync("aria-pressed", "true");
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
    public async Task A_playing_story_waits_for_a_guess_and_ends_with_what_to_say()
    {
        await Page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.NoPreference });
        await Page.Clock.InstallAsync();
        await PlayStepByStep("/scenarios/quorum");
        await Expect(Page.Locator("[data-playing], [data-card=guess]")).ToBeVisibleAsync();
        await Page.Clock.RunForAsync(40_000);

        await Page.GetByRole(AriaRole.Button, new() { Name = "No, it was saved" }).ClickAsync();
        await Page.Clock.RunForAsync(30_000);

        await Expect(Page.Locator(".called")).ToContainTextAsync("Yes, with all replicas up");
        await Expect(Picture)
            .ToHaveAccessibleNameAsync(new Regex("sees old", RegexOptions.None, Regex.InfiniteMatchTimeout));
        await Expect(Page.Locator(".last").GetByText("Say this in the interview")).ToBeVisibleAsync();
    }

    private async Task PlayStepByStep(string url)
    {
        await Page.GotoAsync(url);
        await Page.UntilReady();
        await Page.GetByRole(AriaRole.Link, new() { Name = "Play step by step" }).ClickAsync();
        await Expect(Page.Locator("scenario-stage")).ToBeFocusedAsync();
        await Page.UntilReady();
        await Expect(Picture.Locator("*").First).ToBeAttachedAsync();
    }
}
