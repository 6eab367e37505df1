using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Widgets;

/// <summary>The page around a scenario's stage: the event diagram and the search.</summary>
public sealed class ScenarioTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private ILocator Step => Page.Locator(".promise small");

    private ILocator Diagram => Page.Locator(".events .space-time");

    [Fact]
    public async Task The_diagram_shows_the_step_of_the_stage()
    {
        await Open("/scenarios/lock-order?run=yes&at=0");
        await Page.Keyboard.PressAsync("ArrowRight");
        await Expect(Diagram).ToHaveAttributeAsync("data-now", "3");
        await Page.GetByText("Event by event").ClickAsync();

        await Page.Locator("scenario-stage").PressAsync("End");
        await Expect(Diagram).ToHaveAttributeAsync("data-now", "12");

        // The rows are 24 pixels apart: this is the second one.
        await Diagram.EvaluateAsync("box => box.scrollTop = 0");
        await Diagram.Locator(".sheet").ClickAsync(new() { Position = new() { X = 300, Y = 48 } });
        await Expect(Step).ToHaveTextAsync("Step 1 of 3");
        await Diagram.PressAsync("ArrowDown");
        await Expect(Diagram).ToHaveAttributeAsync("data-now", "2");

        await Open((await Page.Locator("[data-same-step]").GetAttributeAsync("href"))!);
        await Expect(Step).ToHaveTextAsync("Step 1 of 3");
        await Expect(Diagram).ToHaveAttributeAsync("data-now", "2");
    }

    [Fact]
    public async Task The_search_finds_the_shortest_way_to_break_it_or_proves_that_there_is_none()
    {
        await Find("/scenarios/quorum?by-hand=yes");
        await Expect(Page.Locator(".moment h2")).ToHaveTextAsync("The shortest way to break it takes 3 steps.");
        await Expect(Page.Locator(".moment h2")).ToBeInViewportAsync();

        await Find("/scenarios/quorum?w=2&r=2&by-hand=yes");
        await Expect(Page.GetByText("No run breaks it with these settings.")).ToBeInViewportAsync();
    }

    private async Task Find(string address)
    {
        await Open(address);
        await Page.GetByRole(AriaRole.Button, new() { Name = "Find the shortest way to break this" }).ClickAsync();
    }

    private async Task Open(string address)
    {
        await Page.GotoAsync(address);
        await Expect(Page.Locator(".events [data-now]")).ToBeAttachedAsync();
    }
}
