using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;

namespace Interview.EndToEnd.Tests.Widgets;

public sealed class WidgetMouseTests(Chromium chromium, AppProcess app) : WidgetTest(chromium, app)
{
    [Fact]
    public async Task A_click_takes_down_that_replica_and_the_link_restores_it()
    {
        await Open("/scenarios/quorum?w=2&r=2");

        await GetTarget("S1 new").ClickAsync();
        await ExpectSolved("one-down");
        await GetTarget("S2 new").ClickAsync();
        await ExpectOutcome("unavailable");
        await Reopen("selected=1.2");

        await Expect(Formula).ToHaveTextAsync("3 − 2 down = 1 up, fewer than W = 2 and R = 2");
        await GetTarget("S1 down").ClickAsync();
        await ExpectOutcome("holds");
        await Expect(GetTarget("S2 down")).ToBeVisibleAsync();
        Assert.Equal(0, Visitor.Circuits);
    }

    [Fact]
    public async Task The_lease_follows_its_slider_before_the_button_is_released()
    {
        await Open("/scenarios/lease-and-fence");

        await DragAndHold(await Locate(GetSlider("ttl"), 0.2f), await Locate(GetSlider("ttl"), 1));

        await Expect(Formula).ToHaveTextAsync("A writes at 2 + 15 = 17 s, before expiry at 30 s");
        await Expect(Picture).ToContainTextAsync("expires at 30 s");
        await ExpectOutcome("lucky");
    }

    [Fact]
    public async Task A_drag_keeps_the_nodes_that_it_does_not_change_and_ends_in_the_link()
    {
        await Open("/scenarios/quorum?w=1&r=1");
        var nodes = await Page.EvaluateHandleAsync("""
            [".widget-hint", "span[data-hue='1']", "[data-name=r] b", "[data-says^=S1] text"]
                .map(selector => document.querySelector(selector).firstChild)
            """);

        await DragAndHold(await Locate(GetSlider("n"), 0.35f), await Locate(GetSlider("n"), 0.5f));
        await Page.Mouse.UpAsync();

        await Expect(Formula).ToContainTextAsync("N = 4");
        await Page.WaitForFunctionAsync("() => location.search.includes('n=4')");
        Assert.True(await nodes.EvaluateAsync<bool>("nodes => nodes.every(node => node.isConnected)"));
    }

    [Fact]
    public async Task A_challenge_is_judged_when_the_slider_is_released()
    {
        await Open("/scenarios/lease-and-fence?pause=20");

        await DragAndHold(await Locate(GetSlider("ttl"), 0.2f), await Locate(GetSlider("ttl"), 1));
        await ExpectOutcome("lucky");
        await Expect(Page.Locator(".widget-challenge[data-solved]")).ToHaveCountAsync(0);
        await Page.Mouse.UpAsync();

        await ExpectSolved("long-pause");
    }

    [Theory]
    [InlineData("partition?policy=majority", "Cut the link between S1", "unavailable", "Reconnect the link between S1")]
    [InlineData("redlock", "Take S3 down", "lucky", "Bring S3 back")]
    [InlineData("ring?scheme=slots", "Remove S2", "holds", "Bring S2 back")]
    public async Task A_click_on_the_picture_causes_a_fault(string link, string target, string outcome, string undo)
    {
        await Open($"/scenarios/{link}");

        await GetTarget(target).ClickAsync();

        await Expect(GetTarget(undo)).ToBeVisibleAsync();
        await ExpectOutcome(outcome);
    }

    [Fact]
    public async Task The_link_restores_a_custom_diagram_with_its_clock_and_selection()
    {
        await Open("/scenarios/logical-clocks?infer=lamport");

        await DragAndHold(await Locate(GetTarget("Event g")), await Locate(GetTarget("Event f")));
        await Page.Mouse.UpAsync();
        await ExpectSolved("g-before-f");
        await GetTarget("Empty position 5 on P1").ClickAsync();
        await GetTarget("Event f").ClickAsync();
        await Expect(Formula).ToHaveTextAsync("L(j) = 3 < L(f) = 4, yet no path connects them");
        await GetOption("infer", "vector").ClickAsync();
        await Reopen("infer=vector");

        await Expect(Formula).ToHaveTextAsync("V(j) = (3,0,0) is neither ≤ nor ≥ V(f) = (2,3,1)");
        await Expect(GetTarget("Event f on P2, timestamp (2,3,1), receives from g")).ToBeVisibleAsync();
    }

    [Theory]
    [InlineData("Event f", "Event g", "A message arrives after it's sent. Aim farther right.")]
    [InlineData("Event a", "Event b", "Send the message to another process.")]
    [InlineData("Event g", "Event e", "Event e already receives a message. Pick another.")]
    public async Task An_impossible_message_is_explained(string from, string to, string hint)
    {
        await Open("/scenarios/logical-clocks");

        await DragAndHold(await Locate(GetTarget(from)), await Locate(GetTarget(to)));
        await Page.Mouse.UpAsync();

        await Expect(Hint).ToHaveTextAsync(hint);
    }

    private async Task DragAndHold((float X, float Y) from, (float X, float Y) to)
    {
        await Page.Mouse.MoveAsync(from.X, from.Y);
        await Page.Mouse.DownAsync();
        await Page.Mouse.MoveAsync(to.X, to.Y, new() { Steps = 5 });
    }

    /// <summary>Reloads the page once its URL includes the last change.</summary>
    private async Task Reopen(string lastChange)
    {
        await Page.WaitForFunctionAsync("change => location.search.includes(change)", lastChange);
        await Open(await Page.EvaluateAsync<string>("location.href"));
    }
}
