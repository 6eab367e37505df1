using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Widgets;

/// <summary>Tests the sandbox. Reduced motion is on, so time advances only on user input.</summary>
public sealed class SandboxTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private ILocator Sentence => Page.Locator(".sb-told h2");

    [Fact]
    public async Task Faults_by_pointer_and_keyboard_make_a_run_that_branches_and_is_saved()
    {
        await Page.GotoAsync("/sandbox");
        await Button("S1, leader, term 1. Crash").ClickAsync();
        await Expect(Sentence).ToHaveTextAsync("S1 crashes.");
        await Button("Forward a little").ClickAsync();
        await Button("Cut S2 and S3").PressAsync("Enter");
        await Expect(Sentence).ToHaveTextAsync("The link between S2 and S3 is cut.");

        await Page.Keyboard.PressAsync("ArrowLeft");
        await Page.Keyboard.PressAsync("4");
        await Expect(Sentence).ToHaveTextAsync("S4 crashes.");
        await Button("Raft at 3.0 s, 2 acts").ClickAsync();
        await Expect(Page).ToHaveURLAsync(
            "/sandbox?system=raft&servers=5&rule=right&seed=7&acts=3000c0_3100x1-2&at=3000");

        await Page.GetByText("Save or share").ClickAsync();
        await Page.GetByLabel("Name of this run").FillAsync("<b>Mine</b>");
        await Button("Save").ClickAsync();
        await Page.GotoAsync("/sandbox?system=swim");
        await Button("<b>Mine</b>").ClickAsync();
        await Expect(Button("S1, down. Restart")).ToBeVisibleAsync();

        await Button("Voters ignore the logs").ClickAsync();
        await Button("Find a way to break it").ClickAsync();
        await Expect(Page.Locator(".sb-status")).ToContainTextAsync("breaks an invariant at");
        await Page.GetByLabel("Time", new() { Exact = true }).PressAsync("End");
        await Expect(Sentence).ToHaveTextAsync("Write 2 was saved, and now it's gone.");

        await Page.GetByText("Save or share").ClickAsync();
        await Page.GetByRole(AriaRole.Link, new() { Name = "Embed or save a picture" }).ClickAsync();
        await NamesAndPictureFollowTheRun();
    }

    [Fact]
    public async Task The_link_from_a_scenario_keeps_its_run_and_a_key_then_counts_once()
    {
        await Page.GotoAsync("/scenarios/raft-election?view=cluster&servers=7");
        await Page.UntilReady();
        await Button("Crash S7").ClickAsync();

        await Page.Locator(".take-control a[href*='c6']").ClickAsync();
        await Expect(Button("S7, down. Restart")).ToBeVisibleAsync();
        await Expect(Page.GetByRole(AriaRole.Heading, new() { Level = 1 })).ToBeFocusedAsync();
        await Page.Keyboard.PressAsync("1");

        await Expect(Button("S1, down. Restart")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_paused_run_says_so_until_it_plays()
    {
        await Page.GotoAsync("/sandbox?system=raft&acts=4000c0&at=4500");
        var notice = Page.GetByText("Paused. Press Play to continue.");
        await Expect(notice).ToBeVisibleAsync();

        await Button("Play").ClickAsync();

        await Expect(notice).ToBeHiddenAsync();
    }

    [Fact]
    public async Task The_link_from_a_scenario_has_a_crash_as_soon_as_the_picture_does()
    {
        await Page.GotoAsync("/scenarios/raft-election?view=cluster&servers=7");
        await Page.UntilReady();

        // The rest of the page never arrives.
        await Page.RouteAsync("**/scenarios/raft-election?*", _ => { });
        await Button("Crash S7").ClickAsync();
        await Expect(Button("Restart S7")).ToBeVisibleAsync();

        var link = await Page.Locator(".take-control a").GetAttributeAsync("href");
        Assert.Contains("c6", link, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_scenarios_address_and_details_follow_its_settings_after_the_connection_was_lost()
    {
        await Page.GotoAsync("/scenarios/quorum?n=3&w=2&r=2");
        await Expect(Page.Locator("scenario-widget[data-swept]")).ToBeVisibleAsync();
        Visitor.ExpectLostServer();
        await Visitor.Context.SetOfflineAsync(true);

        await Page.Locator("[data-name=n] [type=range]").PressAsync("ArrowRight");
        await Page.WaitForURLAsync(url => url.Contains("n=4", StringComparison.Ordinal));
        await Visitor.Context.SetOfflineAsync(false);

        await Expect(Page.Locator("#embed-link a[href*='n%3D4']")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task On_a_desktop_the_rules_are_beside_the_stage()
    {
        await Page.GotoAsync("/sandbox");

        var stage = (await Page.Locator(".sb-stage").BoundingBoxAsync())!;
        var rules = (await Page.GetByRole(AriaRole.Group, new() { Name = "Rules" }).BoundingBoxAsync())!;
        Assert.True(rules.X >= stage.X + stage.Width);
        await Expect(Button("Find a way to break it")).ToBeInViewportAsync();
    }

    private async Task NamesAndPictureFollowTheRun()
    {
        var frame = Page.FrameLocator("iframe");
        await Expect(frame.Locator(".sb-told h2")).ToHaveTextAsync("Write 2 was saved, and now it's gone.");
        await Page.GetByLabel("New name for S2").FillAsync("<b>db</b>");
        await Expect(frame.Locator(".sb-picture")).ToContainTextAsync("<b>db</b>");
        var code = await Page.GetByRole(AriaRole.Textbox, new() { Name = "Code" }).InputValueAsync();
        Assert.Contains("name.S2=%3Cb%3Edb", code, StringComparison.Ordinal);
        var picture = await Page.RunAndWaitForDownloadAsync(() => Button("Save as a picture").ClickAsync());
        Assert.EndsWith(".png", picture.SuggestedFilename, StringComparison.Ordinal);
    }

    private ILocator Button(string name) => Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });
}
