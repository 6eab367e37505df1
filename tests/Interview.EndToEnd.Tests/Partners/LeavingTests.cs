using Interview.EndToEnd.Tests.Browser;
using Interview.Web.Tests.Hosting;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Partners;

/// <summary>A match's pages update automatically, but never cancel a navigation that the user started.</summary>
public sealed class LeavingTests(Chromium chromium, AppWithPartners app) : IClassFixture<AppWithPartners>
{
    [Fact]
    public async Task A_slow_button_leads_where_it_should_although_the_match_changes_meanwhile()
    {
        var (ivy, jo) = (await GetInLine("Ivy"), await GetInLine("Jo"));
        await ivy.Press("Start now");

        // The server records Jo's agreement and notifies his old page before the response arrives.
        await PressSlowly(jo, "Start now", "**/partners/*", async () =>
        {
            await jo.Page.WaitForResponseAsync("**/pulse");
            await jo.Page.WaitForResponseAsync("**/pulse");
        });
        await Expect(jo.Page.Locator("#moves")).ToContainTextAsync("minutes");
        await jo.Room.IsReady();
        await ivy.Room.IsReady();

        // Jo's room gets a 404 while he's navigating to report Ivy.
        jo.Visitor.ExpectNotFound();
        await ivy.Press("Report");
        await ivy.Page.GetByLabel("Rude or insulting").CheckAsync();
        await PressSlowly(jo, "Report", "**/report", async () =>
        {
            await jo.Page.RunAndWaitForResponseAsync(() => ivy.Press("Report Jo"), answer => answer.Status == 404);
            await jo.Page.WaitForResponseAsync("**/pulse"); // so the room has stayed
        });
        await Expect(jo.Page.GetByLabel("Rude or insulting")).ToBeVisibleAsync();

        await Task.WhenAll(ivy.Visitor.Context.CloseAsync(), jo.Visitor.Context.CloseAsync());
        Assert.Empty(ivy.Visitor.Errors.Concat(jo.Visitor.Errors));
    }

    /// <summary>Clicks a button or link, and delays the response until the given action completes.</summary>
    private static async Task PressSlowly(Member member, string button, string address, Func<Task> meanwhile)
    {
        var asked = new TaskCompletionSource<IRoute>(TaskCreationOptions.RunContinuationsAsynchronously);
        await member.Page.RouteAsync(address, asked.SetResult, new() { Times = 1 });
        var pressed = member.Press(button);
        await await Task.WhenAny(asked.Task, pressed);
        var route = await asked.Task;
        var answer = await route.FetchAsync(new() { MaxRedirects = 0 });
        await meanwhile();
        await route.FulfillAsync(new() { Response = answer });
        await pressed;
    }

    private async Task<Member> GetInLine(string name)
    {
        var member = await Member.SignIn(chromium.Browser, app, name);
        await member.Page.GotoAsync("/partners/now", new() { WaitUntil = WaitUntilState.Commit });
        return member;
    }
}
