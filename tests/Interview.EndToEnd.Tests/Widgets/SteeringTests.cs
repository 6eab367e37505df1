using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Widgets;

/// <summary>A run is steered on the stage itself.</summary>
public sealed class SteeringTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private ILocator Narration => Page.Locator(".moment h2");

    private ILocator Menu => Page.Locator(".touches .menu");

    [Fact]
    public async Task A_pointer_crashes_a_server_and_drops_and_delays_messages_and_a_setting_loses_nothing()
    {
        await TakeControl("quorum?w=1&r=1");
        await Node("S2").ClickAsync();
        await Expect(Narration).ToHaveTextAsync("S2 crashes.");

        await Message("to S3").ClickAsync();
        await Menu.GetByText("Drop it").ClickAsync();
        await Expect(Narration).ToHaveTextAsync("The write to S3 is lost.");

        await Message("to S1").HoverAsync();
        await Page.Mouse.DownAsync();
        await Expect(Page.Locator(".touches [data-late]")).ToBeVisibleAsync();
        await Page.Mouse.MoveAsync(1, 1);
        await Page.Mouse.UpAsync();

        await Node("Reader").ClickAsync();
        await Expect(Menu).ToContainTextAsync("You can't crash Reader now. The clients and stand-ins stay up.");
        Assert.Empty(await Axe.Findings(Page, "a steered run"));

        await Page.GetByRole(AriaRole.Slider, new() { Name = "Write quorum" }).PressAsync("ArrowRight");
        await Expect(Page.Locator(".widget-sentence")).ToBeVisibleAsync();
        await Page.WaitForURLAsync(url => url.Contains("w=2", StringComparison.Ordinal));
        await Page.GoBackAsync();
        await Expect(Page.Locator(".promise small")).ToHaveTextAsync("Step 3 of 3");
    }

    [Fact]
    public async Task A_swipe_cuts_a_link()
    {
        await TakeControl("partition");
        var (left, right) = ((await Node("S3").BoundingBoxAsync())!, (await Node("S4").BoundingBoxAsync())!);
        var middle = (left.X + left.Width + right.X) / 2;

        await Page.Mouse.MoveAsync(middle, left.Y - 20);
        await Page.Mouse.DownAsync();
        await Page.Mouse.MoveAsync(middle, left.Y + left.Height + 20, new() { Steps = 3 });
        await Page.Mouse.UpAsync();

        await Expect(Narration).ToHaveTextAsync("The network splits into sides of 3 and 2.");
        await Expect(Page.Locator(".touches [data-link]")).ToHaveTextAsync("Heal the link");
    }

    [Fact]
    public async Task The_keys_steer_step_back_and_branch()
    {
        await TakeControl("cross-shard?two-phase-commit=off");
        await Page.Keyboard.PressAsync("1");
        await Ready(1);
        await Node("S1").PressAsync("Enter");
        await Ready(2);
        await Expect(Node("S1")).ToBeFocusedAsync();
        await Expect(Node("S1")).ToHaveAccessibleNameAsync("S1 restarts");

        await Page.Keyboard.PressAsync("ArrowLeft");
        await Ready(1);
        await Message("S1").PressAsync("Enter");
        await Page.Keyboard.PressAsync("Escape");
        await Expect(Message("S1")).ToBeFocusedAsync();
        await Page.Keyboard.PressAsync("Enter");
        await Page.Keyboard.PressAsync("Enter");
        await Expect(Narration).ToContainTextAsync("S1 takes $10");

        await Page.GetByRole(AriaRole.Link, new() { Name = "Back to your run of 2 steps" }).PressAsync("Enter");
        await Expect(Narration).ToHaveTextAsync("S1 crashes.");
        await Page.GoBackAsync();
        await Expect(Narration).ToContainTextAsync("S1 takes $10");
    }

    [Theory]
    [InlineData(1280, 900)]
    [InlineData(390, 844)]
    public async Task The_choices_stay_in_their_place_on_the_screen(int width, int height)
    {
        await Page.SetViewportSizeAsync(width, height);
        await TakeControl("paxos");
        HashSet<float> places = [];

        for (var step = 1; step <= 5; step++)
        {
            await Page.Keyboard.PressAsync("1");
            await Ready(step);
            await Expect(Page.Locator(".moves a").First).ToBeInViewportAsync(new() { Ratio = 1 });
            await Expect(Narration).ToBeInViewportAsync();
            places.Add((await Page.Locator(".choice-list").BoundingBoxAsync())!.Y);
        }

        Assert.InRange(places.Max() - places.Min(), 0, 2);
    }

    private ILocator Node(string name) => Page.Locator($".touches [data-node='{name}']");

    private ILocator Message(string words) => Page.Locator($".touches [data-message][title*='{words}']");

    private async Task TakeControl(string scenario)
    {
        await Page.GotoAsync($"/scenarios/{scenario}");
        await Page.UntilReady();
        if (await Page.Locator(".take-control [href^='/sandbox']").IsVisibleAsync())
        {
            await Page.GetByRole(AriaRole.Link, new() { Name = "Play", Exact = true }).ClickAsync();
            await Expect(Page.Locator("scenario-stage")).ToBeFocusedAsync();
        }

        await Page.GetByRole(AriaRole.Link, new() { Name = "Take control" }).ClickAsync();
        await Ready(0);
        await Page.UntilReady();
    }

    /// <summary>Waits until the choices and the stage's buttons both reflect the given step.</summary>
    private Task Ready(int step) =>
        Page.Locator($".desk:has(#choices[data-step='{step}']) .touches[data-step='{step}']").WaitForAsync();
}
