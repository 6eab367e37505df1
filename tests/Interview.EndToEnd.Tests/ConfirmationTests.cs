using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests;

/// <summary>Tests the confirmations that a script handles. The code editor asks only on a touch screen.</summary>
public sealed class ConfirmationTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    protected override bool IsPhone => true;

    [Fact]
    public async Task A_saved_run_is_replaced_or_deleted_only_after_a_confirmation()
    {
        var name = Page.GetByLabel("Name of this run");
        await Page.GotoAsync("/sandbox", new() { WaitUntil = WaitUntilState.NetworkIdle });
        await Page.GetByText("Save or share").ClickAsync();
        await name.FillAsync("Split");
        await name.PressAsync("Enter");

        await name.FillAsync("Split");
        await name.PressAsync("Enter");
        await Expect(Page.GetByRole(AriaRole.Dialog)).ToContainTextAsync("You already have one called “Split”.");
        await Press("Replace");
        await Expect(name).ToBeEmptyAsync();

        await Press("Delete Split");
        await Press("Cancel");
        await Press("Delete Split");
        await Press("Delete");
        await Expect(Page.Locator(".sb-saved")).ToHaveCountAsync(0);
        await Expect(Page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Code_is_replaced_only_after_a_confirmation()
    {
        var editor = Page.Locator(".cm-content");
        await Page.GotoAsync("/code/blocking-queue");
        await editor.FillAsync("mine = 1");

        await Press("Start over");
        await Press("Cancel");
        await Expect(editor).ToHaveTextAsync("mine = 1");

        await Press("Start over");
        await Press("Replace");
        await Expect(editor).ToContainTextAsync("class ");
    }

    [Fact]
    public async Task A_drawing_starts_over_only_after_a_confirmation()
    {
        var runner = Page.Locator("design-runner");
        await Page.GotoAsync("/designs/notifications/challenge");
        await Expect(runner).ToContainTextAsync("Not solved yet.");
        await Page.Locator("white-board .sheet").GetByText("Server").ClickAsync(new() { Force = true });
        await Page.Keyboard.PressAsync("Control+a");
        await Page.Keyboard.PressAsync("Delete");

        await Press("Start over");
        await Expect(runner).ToContainTextAsync("The board is empty.");
        await Press("Discard changes");

        await Expect(Page.Locator("white-board .sheet").GetByText("Server")).ToBeVisibleAsync();
    }

    private Task Press(string name) =>
        Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();
}
