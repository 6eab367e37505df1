using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;

namespace Interview.EndToEnd.Tests.Mocks;

public sealed class RunWidgetTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    public async Task A_run_that_is_added_to_the_conversation_shows_its_failure_and_can_be_replayed()
    {
        await Page.Clock.InstallAsync();
        var room = new RoomPage(Page);
        using var partner = await room.MeetInterviewer();
        await partner.Act("stage", ("stage", "4"));

        await partner.Act("answer", ("place", "4.0"));

        var widget = room.Lines.Locator("scenario-widget[data-outcome=breaks]");
        await Expect(widget.Locator(".widget-picture")).ToContainTextAsync("counts only 100");
        await Expect(widget.Locator("a, input")).ToHaveCountAsync(0);

        await room.Button("Replay").ClickAsync();
        await Expect(room.Button("Skip to the result")).ToBeVisibleAsync();
        await Page.Clock.FastForwardAsync("00:10");

        await Expect(room.Button("Replay")).ToBeFocusedAsync();
        await Expect(widget.Locator(".widget-picture")).ToContainTextAsync("counts only 100");
    }
}
