using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;

namespace Interview.EndToEnd.Tests.Mocks;

public sealed class MockDesignRunTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string Failure = "<b>MySQL can't take the hottest key";

    [Fact]
    public async Task A_counter_fails_in_front_of_the_partner_and_in_the_report()
    {
        var interviewer = await RoomPage.Enter(Page, "I interview a partner", "/mock/url-shortener");
        var candidate = new RoomPage((await CreateVisitor()).Page);
        await candidate.Page.GotoAsync(await Page.GetByLabel("Link for your partner").InputValueAsync());
        await candidate.Button("Join").ClickAsync();
        await candidate.IsReady();
        await interviewer.Button("Start the clock").ClickAsync();
        await interviewer.AdvanceTo("Estimate");
        await interviewer.AdvanceTo("Design");

        await DrawSingleServer(candidate);
        await Run(candidate);

        await Expect(interviewer.Lines.GetByText($"I ran your design. {Failure}")).ToHaveCountAsync(1);
        await interviewer.Button("Finish").ClickAsync();
        await interviewer.Button("Finish for both").ClickAsync();
        await Expect(Page.Locator("#design-runs")).ToContainTextAsync(Failure);
        await Page.GetByText("Run a copy of the drawing").ClickAsync();
        await Page.Locator("design-runner").ScrollIntoViewIfNeededAsync();
        await Expect(Page.Locator("scenario-widget")).ToContainTextAsync(Failure);
    }

    private static async Task DrawSingleServer(RoomPage room) => await room.Page.Locator("white-board").EvaluateAsync(
        """
        board => {
            board.value = JSON.stringify({
                boxes: ["User", "Server", "<b>MySQL"]
                    .map((text, index) => ({ id: `b${index}`, x: 200 * index, y: 0, w: 140, h: 60, text })),
                arrows: [{ id: "a1", from: "b0", to: "b1" }, { id: "a2", from: "b1", to: "b2" }],
            });
            board.dispatchEvent(new Event("change"));
        }
        """);

    private static async Task Run(RoomPage room)
    {
        await room.Page.WaitForFunctionAsync("() => Boolean(customElements.get('design-runner'))");
        await room.Button("Run my design").ClickAsync();
        var dialog = room.Page.Locator("design-runner dialog");
        await Expect(dialog).ToContainTextAsync("What does one click write?");
        await Expect(dialog.Locator(":checked")).ToHaveCountAsync(0);
        await dialog.GetByText("+1 on the link's row").ClickAsync();
        await dialog.Locator(".primary").ClickAsync();
        await Expect(dialog.Locator(".drawing-stage:visible")).ToContainTextAsync(Failure);

        await dialog.Locator("[data-box=b2]:visible").ClickAsync();
        Assert.Empty(await Axe.Findings(room.Page, "a failed run"));
        await dialog.Locator("select:focus").SelectOptionAsync("A sharded database");
        await room.Button("Run again").ClickAsync();
        await Expect(room.Button("Run again")).ToBeHiddenAsync();
        await Expect(dialog.Locator("[name='run.kind.b2'] :checked")).ToHaveTextAsync("A sharded database");
        await room.Button("Close").ClickAsync();
    }
}
