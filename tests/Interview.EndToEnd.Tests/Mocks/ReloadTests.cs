using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Mocks;

public sealed class ReloadTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    public async Task A_change_that_is_saved_during_a_reload_is_shown_after_it()
    {
        var solo = new SoloPage(Page);
        await solo.Start();
        await solo.Press("I'm done asking", "Next");
        await solo.Field.PressSequentiallyAsync("6M / day\n\n22 billion");
        await solo.Press("Check", "Next");
        await Page.EvaluateAsync("addEventListener('draftsaved', () => console.log('saved'))");
        var save = new TaskCompletionSource<IRoute>();
        var reload = new TaskCompletionSource<IRoute>();
        await Page.RouteAsync("**/papers/*", route => HoldFirst(route, save));
        await Page.RouteAsync(Page.Url, route => HoldFirst(route, reload));
        await solo.Board.FocusAsync();
        await new RoomPage(Page).AddBox("Gateway");
        var saveRoute = await save.Task;

        // The server renders the page without the box, and the old page hears "saved" before it's replaced.
        var reloading = Page.ReloadAsync(new() { WaitUntil = WaitUntilState.Commit });
        var reloadRoute = await reload.Task;
        var stalePage = await reloadRoute.FetchAsync();
        await Page.RunAndWaitForConsoleMessageAsync(
            () => saveRoute.ContinueAsync(), new() { Predicate = message => message.Text == "saved" });
        await reloadRoute.FulfillAsync(new() { Response = stalePage });
        await reloading;

        await Expect(solo.Board).ToContainTextAsync("Gateway");
    }

    /// <summary>A route that expired after one use would also release the request that it holds.</summary>
    private static Task HoldFirst(IRoute route, TaskCompletionSource<IRoute> first) =>
        first.TrySetResult(route) ? Task.CompletedTask : route.ContinueAsync();
}
