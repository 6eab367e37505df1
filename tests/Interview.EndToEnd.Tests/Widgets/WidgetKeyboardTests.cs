using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;

namespace Interview.EndToEnd.Tests.Widgets;

public sealed class WidgetKeyboardTests(Chromium chromium, AppProcess app) : WidgetTest(chromium, app)
{
    [Fact]
    public async Task Keys_set_the_quorums_and_toggle_a_replica_that_keeps_the_focus()
    {
        await Open("/scenarios/quorum?w=1&r=1");

        await GetSlider("w").FocusAsync();
        await Press("ArrowRight", "Tab", "ArrowRight");
        await Expect(Formula).ToHaveTextAsync("W + R = 2 + 2 = 4, greater than N = 3");

        await GetTarget("S1").FocusAsync();
        await Press("Tab", "Enter");
        await Expect(GetTarget("S2 down")).ToBeFocusedAsync();
        await Press("Space");
        await Expect(GetTarget("S2 new")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task Keys_lengthen_the_pause_and_turn_on_fencing()
    {
        await Open("/scenarios/lease-and-fence");

        await GetSlider("pause").FocusAsync();
        await Press("End", "Tab", "ArrowRight");

        await Expect(Sentence)
            .ToHaveTextAsync("Storage rejects A's late write, but only because B has already written.");
        await Expect(Formula).ToHaveTextAsync("A writes at 2 + 60 = 62 s, after expiry at 10 s");
    }

    [Fact]
    public async Task Keys_add_connect_and_remove_events()
    {
        await Open("/scenarios/logical-clocks?infer=lamport");

        await GetTarget("Event a").FocusAsync();
        await Press("ArrowDown", "Enter");
        await Expect(GetTarget("Event j on P2, timestamp 1")).ToBeFocusedAsync();

        await GetTool("Compare").Locator("input").PressAsync("ArrowRight");
        await GetTarget("Event j").FocusAsync();
        await Press("Enter", "Escape", "Enter", "ArrowDown", "ArrowRight", "ArrowRight", "Space");
        await Expect(GetTarget("Event g on P3, timestamp 2, receives from j")).ToBeFocusedAsync();

        await Press("Delete");
        await Expect(GetTarget("Empty position 3 on P3")).ToBeFocusedAsync();
        Assert.Empty(await Axe.Findings(Page, "a custom diagram"));
    }

    [Fact]
    public async Task A_lost_message_stays_lost_when_an_earlier_one_is_removed()
    {
        await Open("/scenarios/logical-clocks?m2=off");

        await GetTarget("Event b").PressAsync("Delete");

        await Expect(GetTarget("Event b")).ToHaveCountAsync(0);
        await Expect(GetTarget("Event h")).ToHaveAccessibleNameAsync("Event h on P3, timestamp 2");
        await Expect(GetTarget("Event c")).ToHaveAccessibleNameAsync("Event c on P1, timestamp 4, receives from i");
    }

    private async Task Press(params string[] keys)
    {
        foreach (var key in keys)
        {
            await Page.Keyboard.PressAsync(key);
        }
    }
}
