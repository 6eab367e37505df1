using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Mocks;

/// <summary>Tests drawing boxes and arrows.</summary>
public sealed class WhiteboardTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private ILocator Arrow => Shape("b1>b2");

    [Fact]
    public async Task They_are_drawn_with_the_mouse_and_taken_back()
    {
        var room = await RoomPage.Enter(Page);
        await DrawBox(room, "Gateway", 120, 120);
        await room.Board.DblClickAsync(new() { Position = new() { X = 400, Y = 260 } });
        await Page.Keyboard.TypeAsync("Store\n");

        await room.Button("Arrow").ClickAsync();
        await Shape("b1").DragToAsync(Shape("b2"));

        await Expect(Arrow).ToHaveAttributeAsync("aria-label", "Arrow from Gateway to Store");
        await room.Button("Undo").ClickAsync();
        await Expect(Arrow).ToHaveCountAsync(0);
        await room.Button("Redo").ClickAsync();
        await Expect(Arrow).ToHaveCountAsync(1);

        await Shape("b1").HoverAsync();
        await Page.Locator(".plus[data-from=b1][data-side=ArrowDown]").ClickAsync();
        await Page.Keyboard.TypeAsync("Redis\n");
        await room.Button("Make it a cache").ClickAsync();
        await Expect(Shape("b3")).ToHaveAttributeAsync("aria-label", "Redis, cache");
        await room.Board.DragToAsync(room.Board, new()
        {
            SourcePosition = new() { X = 10, Y = 60 },
            TargetPosition = new() { X = 200, Y = 400 },
        });
        await room.Button("Duplicate").ClickAsync();
        await Expect(Shape("b4>b5")).ToHaveAttributeAsync("aria-label", "Arrow from Gateway to Redis");
    }

    [Fact]
    public async Task A_starter_grows_by_key_is_tidied_up_and_comes_back_after_all_was_deleted()
    {
        var room = await RoomPage.Enter(Page);
        await room.Button("Start with a basic design").ClickAsync();
        await Page.Keyboard.PressAsync("Control+ArrowRight");
        await Page.Keyboard.TypeAsync("Clicks\nss");
        await Expect(Shape("b3>b5")).ToHaveAttributeAsync("aria-label", "Arrow from Service to Clicks");
        await Press("Control+a", "Control+c", "Control+v");
        await Expect(Shape("b10")).ToBeAttachedAsync();

        await room.Button("Tidy up").ClickAsync();
        await Expect(Shape("b10")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(Shape("b1")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(Page.Locator(".board saved-draft")).ToHaveTextAsync("Saved");
        await Press("Control+a", "Delete");
        await Expect(Shape("b1")).ToHaveCountAsync(0);
        await room.Button("Versions of your drawing").ClickAsync();
        await room.Button("Restore").ClickAsync();

        await Expect(Page.Locator(".board [aria-label='Clicks, queue']")).ToHaveCountAsync(2);
        await Expect(Page.Locator(".board saved-draft")).ToHaveTextAsync("Saved");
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
        await Shape("b2").FocusAsync();
        await Page.Keyboard.PressAsync("s");

        var picture = await Export("SVG file");
        var mermaid = await Export("Mermaid file");

        Assert.StartsWith("<svg", picture, StringComparison.Ordinal);
        Assert.Contains(">Gateway</text>", picture, StringComparison.Ordinal);
        Assert.Equal(
            """
            flowchart LR
              n1["Gateway"]
              n2[("Store")]
              n1 --> n2

            """,
            mermaid);
    }

    private ILocator Shape(string key) => Page.Locator($"white-board g[role=img][data-key='{key}']");

    private async Task Press(params string[] keys)
    {
        foreach (var key in keys)
        {
            await Page.Keyboard.PressAsync(key);
        }
    }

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
        await Press("Home", "a", "End", "Enter");

        await Expect(Arrow).ToHaveAttributeAsync("aria-label", "Arrow from Gateway to Store");
    }

    private async Task<string> Export(string kind)
    {
        await Page.Locator("white-board summary").ClickAsync();
        var file = await Page.RunAndWaitForDownloadAsync(() => new RoomPage(Page).Button(kind).ClickAsync());
        return await File.ReadAllTextAsync(await file.PathAsync(), Cancel);
    }
}
