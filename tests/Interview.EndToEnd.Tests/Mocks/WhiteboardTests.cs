using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Mocks;

/// <summary>Two boxes and an arrow from the first to the second.</summary>
public sealed class WhiteboardTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private ILocator Arrow => Shape("b1>b2");

    [Fact]
    public async Task They_are_drawn_with_the_mouse_and_taken_back()
    {
        var room = await RoomPage.Enter(Page);
        await DrawBox(room, "Gateway", 120, 120);
        await DrawBox(room, "Store", 420, 260);

        await room.Button("Arrow").ClickAsync();
        await Shape("b1").DragToAsync(Shape("b2"));

        await Expect(Arrow).ToHaveAttributeAsync("aria-label", "Arrow from Gateway to Store");
        await room.Button("Undo").ClickAsync();
        await Expect(Arrow).ToHaveCountAsync(0);
        await room.Button("Redo").ClickAsync();
        await Expect(Arrow).ToHaveCountAsync(1);
    }

    [Fact]
    public async Task They_are_drawn_and_taken_back_by_key_and_are_there_after_a_reload()
    {
        await DrawByKey();
        await Page.Keyboard.PressAsync("Control+z");
        await Expect(Arrow).ToHaveCountAsync(0);
        await Page.Keyboard.PressAsync("Control+Shift+z");
        await Expect(Arrow).ToHaveCountAsync(1);
        await Expect(Page.Locator(".board saved-draft")).ToHaveTextAsync("Saved");

        await Page.ReloadAsync();

        await Expect(Arrow).ToHaveAttributeAsync("aria-label", "Arrow from Gateway to Store");
    }

    [Fact]
    public async Task A_box_whose_label_is_still_being_typed_is_there_after_a_reload_without_the_server()
    {
        var room = await RoomPage.Enter(Page);
        Visitor.ExpectLostServer();
        await Page.RouteAsync("**/papers/*", route => route.AbortAsync());
        await Page.TabTo(room.Board);
        await Page.Keyboard.PressAsync("b");
        await Page.Keyboard.TypeAsync("Gateway");

        await Page.ReloadAsync();

        await Expect(Shape("b1")).ToContainTextAsync("Gateway");
    }

    [Fact]
    public async Task The_label_of_an_arrow_covers_no_more_than_its_line()
    {
        await DrawByKey();
        await Arrow.FocusAsync();
        await Page.Keyboard.PressAsync("Enter");
        await Page.Keyboard.TypeAsync("reads\n");

        await Expect(Arrow).ToContainTextAsync("reads");
        Assert.InRange((await Arrow.Locator("rect").Last.BoundingBoxAsync())!.Height, 10, 40);
    }

    [Fact]
    public async Task They_are_exported_as_a_picture_and_as_mermaid()
    {
        await DrawByKey();

        var picture = await Export("SVG file");
        var mermaid = await Export("Mermaid file");

        Assert.StartsWith("<svg", picture, StringComparison.Ordinal);
        Assert.Contains(">Gateway</text>", picture, StringComparison.Ordinal);
        Assert.Equal(
            """
            flowchart LR
              n1["Gateway"]
              n2["Store"]
              n1 --> n2

            """,
            mermaid);
    }

    private ILocator Shape(string key) => Page.Locator($"white-board g[role=img][data-key='{key}']");

    private async Task DrawBox(RoomPage room, string label, int x, int y)
    {
        await room.Button("Box").ClickAsync();
        await room.Board.ClickAsync(new() { Position = new() { X = x, Y = y } });
        await Page.Keyboard.TypeAsync(label);
        await Page.Keyboard.PressAsync("Enter");
    }

    private async Task DrawByKey()
    {
        var room = await RoomPage.Enter(Page);
        await Page.TabTo(room.Board);
        await room.AddBox("Gateway");
        await room.AddBox("Store");
        foreach (var key in new[] { "Home", "a", "End", "Enter" })
        {
            await Page.Keyboard.PressAsync(key);
        }

        await Expect(Arrow).ToHaveAttributeAsync("aria-label", "Arrow from Gateway to Store");
    }

    private async Task<string> Export(string kind)
    {
        await Page.Locator("white-board summary").ClickAsync();
        var file = await Page.RunAndWaitForDownloadAsync(() => new RoomPage(Page).Button(kind).ClickAsync());
        return await File.ReadAllTextAsync(await file.PathAsync(), Cancel);
    }
}
