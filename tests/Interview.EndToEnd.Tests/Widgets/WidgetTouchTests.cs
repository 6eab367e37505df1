using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Widgets;

public sealed class WidgetTouchTests(Chromium chromium, AppProcess app) : WidgetTest(chromium, app)
{
    protected override bool IsPhone => true;

    [Fact]
    public async Task A_statement_moves_by_its_grip_or_by_taps_and_a_swipe_on_it_only_scrolls()
    {
        await Page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        await Open("/scenarios/lost-update");

        await GetCard(1).TapAsync();
        await GetCard(1).GetByRole(AriaRole.Button, new() { Name = "Later" }).TapAsync();
        await ExpectOrder("AABB");
        var grip = await Locate(GetCard(1).Locator(".race-grip"));
        await Drag(grip, (grip.X, grip.Y + 200));
        await ExpectOrder("ABBA");

        var card = await Locate(GetCard(3), 0.3f);
        await Drag(card, (card.X, card.Y - 150));
        await Page.WaitForFunctionAsync("() => scrollY > 0");
        await ExpectOrder("ABBA");
    }

    [Fact]
    public async Task A_tap_takes_down_a_replica_and_a_drag_raises_the_write_quorum()
    {
        await Open("/scenarios/quorum?w=1&r=1");

        await GetTarget("S2").TapAsync();
        await Expect(GetTarget("S2 down")).ToBeVisibleAsync();
        await Drag(await Locate(GetSlider("w"), 0.07f), await Locate(GetSlider("w"), 0.9f));

        await Expect(Sentence).ToHaveTextAsync("Writes are rejected, because too few replicas are up.");
        await ExpectOutcome("unavailable");
    }

    [Fact]
    public async Task Taps_alone_set_the_lease_and_turn_on_fencing()
    {
        await Open("/scenarios/lease-and-fence");

        await GetSlider("ttl").TapAsync(new() { Position = new() { X = 1, Y = 16 } });
        await Expect(Picture).ToContainTextAsync("expires at 5 s");
        await GetOption("fencing", "on").TapAsync();
        await Expect(Picture).ToContainTextAsync("rejected");
        await GetOption("announce", "on").TapAsync();

        await ExpectSolved("fast-failover");
    }

    [Fact]
    public async Task A_drag_adds_a_message_instead_of_scrolling()
    {
        await Open("/scenarios/logical-clocks");

        await Drag(await Locate(GetTarget("Event g")), await Locate(GetTarget("Empty position 4 on P1")));

        await Expect(Sentence).ToContainTextAsync("Event g happened before j");
        Assert.Equal(0, await Page.EvaluateAsync<int>("scrollY"));
    }

    [Fact]
    public async Task Taps_alone_compare_connect_and_remove_events()
    {
        await Open("/scenarios/logical-clocks?infer=lamport");

        await GetTarget("Event g").TapAsync();
        await GetTarget("Event f").TapAsync();
        await ExpectSolved("three-ticks");

        await GetTool("Connect").TapAsync();
        await GetTarget("Event g").TapAsync();
        await Expect(Hint).ToHaveTextAsync("Now tap where it arrives.");
        await GetTarget("Event f").TapAsync();
        await ExpectSolved("g-before-f");

        await GetTool("Remove").TapAsync();
        await GetTarget("Event b").TapAsync();
        await Expect(GetTarget("Event e")).ToHaveAccessibleNameAsync("Event e on P2, timestamp 2");
    }

    [Theory]
    [InlineData("/scenarios/lease-and-fence", "[data-name=ttl] [type=range]")]
    [InlineData("/embed/scenarios/lease-and-fence", "[data-name=ttl] [type=range]")]
    [InlineData("/sandbox", ".sb-past input")]
    [InlineData("/settings", ".slider input")]
    public async Task A_swipe_over_a_slider_only_scrolls_and_taps_drags_and_keys_move_it(string url, string selector)
    {
        await Page.SetViewportSizeAsync(390, 300);
        await Page.GotoAsync(url, new() { WaitUntil = WaitUntilState.NetworkIdle });
        var slider = Page.Locator(selector);
        await Expect(slider).ToBeEnabledAsync();
        var scrollY = await slider.EvaluateAsync<double>("""
            slider => {
              window.events = [];
              slider.oninput = slider.onchange = ({ type }) => events.push(type);
              slider.scrollIntoView({ block: "center", behavior: "instant" });
              return scrollY;
            }
            """);

        await ExpectChange(async () => await Drag(await Locate(slider, 0.1f), await Locate(slider, 0.95f)));
        await ExpectChange(() => slider.TapAsync());
        var value = await slider.InputValueAsync();
        var start = await Locate(slider, 0.85f);
        await Drag(start, (start.X + 4, start.Y + 80));

        await Page.WaitForFunctionAsync("before => scrollY < before", scrollY);
        Assert.Equal(value, await slider.InputValueAsync());
        Assert.Empty(await Page.EvaluateAsync<string[]>("events"));
        await ExpectChange(() => slider.PressAsync("Home"));

        async Task ExpectChange(Func<Task> gesture)
        {
            var before = await slider.InputValueAsync();
            await gesture();
            await Expect(slider).Not.ToHaveValueAsync(before);
            await Page.WaitForFunctionAsync("() => events[0] === 'input' && events.at(-1) === 'change'");
            Assert.Single(await Page.EvaluateAsync<string[]>("events.splice(0)"), "change");
        }
    }

    private async Task Drag((float X, float Y) from, (float X, float Y) to)
    {
        const int Steps = 4;
        var session = await Page.Context.NewCDPSessionAsync(Page);
        await Send("touchStart", new { x = from.X, y = from.Y });
        for (var step = 1; step <= Steps; step++)
        {
            var share = (float)step / Steps;
            await Send("touchMove", new { x = float.Lerp(from.X, to.X, share), y = float.Lerp(from.Y, to.Y, share) });
        }

        await Send("touchEnd");

        Task Send(string type, params object[] points) => session.SendAsync(
            "Input.dispatchTouchEvent", new(StringComparer.Ordinal) { ["type"] = type, ["touchPoints"] = points });
    }
}
