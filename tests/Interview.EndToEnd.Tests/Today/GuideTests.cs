using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Today;

public sealed class GuideTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private ILocator Term => Page.Locator(".guide .term").Filter(new() { HasText = "load balancer" });

    private ILocator Definition => Term.GetByRole(AriaRole.Tooltip, new() { IncludeHidden = true });

    [Fact]
    public async Task A_definition_is_reached_and_folded_by_keyboard()
    {
        await Page.GotoAsync("/guides/technique/draw-a-timeline");
        await Expect(Definition).ToBeHiddenAsync();

        await Term.Locator("dfn").FocusAsync();
        await Expect(Definition).ToBeVisibleAsync();
        await Page.Keyboard.PressAsync("Escape");
        await Expect(Definition).ToBeHiddenAsync();
        await Expect(Term.Locator("dfn")).ToBeFocusedAsync();

        await Page.Keyboard.PressAsync("Tab");
        await Page.Keyboard.PressAsync("Shift+Tab");
        await Expect(Definition).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_definition_stays_while_the_pointer_moves_onto_it()
    {
        await Page.GotoAsync("/guides/technique/draw-a-timeline");

        await Term.Locator("dfn").HoverAsync();
        await Expect(Definition).ToBeVisibleAsync();
        var box = (await Definition.BoundingBoxAsync())!;
        var word = (await Term.Locator("dfn").BoundingBoxAsync())!;
        await Page.Mouse.MoveAsync(word.X + (word.Width / 2), box.Y + (box.Height / 2), new() { Steps = 40 });
        await Expect(Definition).ToBeVisibleAsync();

        await Page.Locator("h1").HoverAsync();
        await Expect(Definition).ToBeHiddenAsync();
    }

    [Theory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task The_place_in_a_chapter_leads_to_the_guide_whose_contents_lead_to_a_section(int width)
    {
        await Page.SetViewportSizeAsync(width, 800);
        await Page.GotoAsync("/guides/replication#quorum", new() { WaitUntil = WaitUntilState.Commit });
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Quorums");
        await Page.WaitForURLAsync("**/guides/replication/quorum");
        var contents = Page.GetByRole(AriaRole.Navigation, new() { Name = "On this page" });

        await contents.GetByRole(AriaRole.Link, new() { Name = "Numbers" }).ClickAsync();

        await Expect(Page.Locator("#numbers h2")).ToBeInViewportAsync();
        await Expect(contents.Locator("[aria-current]")).ToHaveTextAsync("Numbers");
    }

    [Fact]
    public async Task A_printed_guide_is_text_and_figures()
    {
        await Page.GotoAsync("/guides/load/load-balancer");
        await Page.EmulateMediaAsync(new() { Media = Media.Print });

        await Expect(Page.Locator(".guide figure").First).ToBeVisibleAsync();
        await Expect(Page.Locator(".guide table").First).ToBeVisibleAsync();
        await Expect(Page.Locator("nav:visible, .tests:visible")).ToHaveCountAsync(0);
    }
}
