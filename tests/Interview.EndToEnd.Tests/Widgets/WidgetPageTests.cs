using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Widgets;

/// <summary>What every scenario's widget does, on a good network, a bad one, and without scripts.</summary>
public sealed class WidgetPageTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string FramesUrl = "**/frames?*";

    private ILocator Widget => Page.Locator("scenario-widget");

    private ILocator WriteQuorum => Page.GetByRole(AriaRole.Slider, new() { Name = "Write quorum" });

    [Fact]
    public async Task A_late_reply_does_not_replace_a_newer_one()
    {
        // Sweeps never arrive, and the frame for W = 2 waits for deliverLateReply().
        await Page.AddInitScriptAsync("""
            const realFetch = fetch;
            window.fetch = async (url, options) => {
                if (url.includes("/frames?") && !url.endsWith("&with=")) await new Promise(() => {});
                const response = await realFetch(url, options);
                if (!url.includes("w%3D2")) return response;
                const frames = await response.json();
                await new Promise(resolve => { window.deliverLateReply = resolve; });
                return { ok: true, json: () => frames };
            };
            """);
        await Page.GotoAsync("/scenarios/quorum?w=1&r=1");
        await WriteQuorum.PressAsync("ArrowRight");
        await WriteQuorum.PressAsync("ArrowRight");
        await Expect(Widget).ToHaveAttributeAsync("data-outcome", "holds");

        await Page.WaitForFunctionAsync("() => 'deliverLateReply' in window");
        await Page.EvaluateAsync("() => { deliverLateReply(); return new Promise(requestAnimationFrame); }");

        Assert.Equal("holds", await Widget.GetAttributeAsync("data-outcome"));
    }

    [Fact]
    public async Task A_change_that_cannot_be_computed_is_undone_with_a_message()
    {
        Visitor.ExpectLostServer();
        await Page.RouteAsync(FramesUrl, route => route.AbortAsync());
        await Page.GotoAsync("/scenarios/quorum?w=1&r=1");

        await WriteQuorum.PressAsync("End");
        await Expect(Page.Locator(".widget-status")).ToContainTextAsync("can't reach the server");
        await Expect(Page.Locator("[name=w]")).ToHaveValueAsync("1");

        await Page.UnrouteAsync(FramesUrl);
        await WriteQuorum.PressAsync("End");
        await Expect(Widget).ToHaveAttributeAsync("data-outcome", "holds");
        await Expect(Page.Locator(".widget-status")).ToBeEmptyAsync();
    }

    [Fact]
    public async Task A_typed_value_is_checked_against_its_range_and_updates_the_whole_page()
    {
        await Page.GotoAsync("/scenarios/backlog");
        var rate = Page.Locator("[name=rate]");

        await rate.FillAsync("10001");
        await rate.PressAsync("Enter");
        await Expect(Page.Locator(".widget-status")).ToHaveTextAsync("Enter a whole number from 1 to 10,000.");

        await rate.FillAsync("137");
        await rate.PressAsync("Enter");
        await Expect(Page.Locator("[data-name=rate] .widget-track b")).ToContainTextAsync("137");
        await Expect(Page.Locator("#numbers")).ToContainTextAsync("137");
        Assert.Contains("rate=137", Page.Url, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_scripts_the_widget_is_a_form()
    {
        await using var context = await Visitor.Context.Browser!.NewContextAsync(new() { JavaScriptEnabled = false });
        var page = await context.NewPageAsync();
        await page.GotoAsync(new Uri(App.Address, "/scenarios/quorum?w=1&r=1").ToString());

        await page.Locator("[name=w]").FillAsync("3");
        await page.GetByRole(AriaRole.Button, new() { Name = "Show the result" }).ClickAsync();

        await Expect(page.Locator("scenario-widget")).ToHaveAttributeAsync("data-outcome", "holds");
        await Expect(page.Locator(".widget-formula")).ToContainTextAsync("3 + 1 = 4");
    }

    [Fact]
    public async Task A_control_is_hidden_while_it_has_no_effect()
    {
        await Page.GotoAsync("/scenarios/backlog?bounded=off");
        await Expect(Widget).ToHaveAttributeAsync("data-swept", "");
        var limit = Page.Locator("[data-name=bound]");
        await Expect(limit).ToBeHiddenAsync();

        await Page.Locator("[name=bounded][value=on]").CheckAsync();

        await Expect(limit).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_challenge_can_be_set_up_and_stays_completed()
    {
        await Page.GotoAsync("/scenarios/lost-update");
        await Page.GetByRole(AriaRole.Link, new() { Name = "Set it up" }).ClickAsync();
        await Expect(Page.Locator("[type=number][name=clients]")).ToHaveValueAsync("4");

        await Page.Locator("[name=style][value=atomic-increment]").CheckAsync();
        await Expect(Page.Locator(".challenge-saved")).ToBeVisibleAsync();

        await Page.GotoAsync("/scenarios/lost-update");
        await Expect(Page.Locator(".challenge-saved")).ToBeVisibleAsync();
    }
}
