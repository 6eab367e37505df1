using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Mocks;

public sealed class DesignChallengeTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private ILocator Runner => Page.Locator("design-runner");

    [Fact]
    public async Task A_worked_design_fails_once_its_database_has_one_copy()
    {
        await Page.GotoAsync("/designs/url-shortener#run");
        await Expect(Runner).ToContainTextAsync("No fault found.");

        await Resize("Links", "copies", "1");

        await Expect(Runner).ToContainTextAsync("Links loses saved data if a machine goes down.");
    }

    [Fact]
    public async Task A_challenge_takes_an_idea_and_stays_solved_after_a_reload()
    {
        await Page.GotoAsync("/designs/metrics-platform/challenge");
        await Expect(Runner).ToContainTextAsync("Not solved yet. Database needs 21 to 2,001 shards.");

        await Resize("Database", "copies", "2");
        await Resize("Server", "machines", "300");
        await Resize("Database", "shards", "900");
        await Expect(Runner).ToContainTextAsync("Not solved yet. This design is over the budget.");

        await Runner.GetByText("That isn't what I drew").ClickAsync();
        await Runner.Locator("[name='run.kind.b3']").SelectOptionAsync("A time-series store");
        await Runner.GetByText("Run again").ClickAsync();
        await Expect(Runner.GetByText("Run again")).ToBeHiddenAsync();
        await Resize("Database", "shards", "110");
        await Expect(Runner).ToContainTextAsync("Solved.");

        await Page.ReloadAsync();
        await Expect(Runner).ToContainTextAsync("Solved.");
        await Expect(Runner).ToContainTextAsync("520/2,000");
    }

    [Fact]
    public async Task A_pasted_flowchart_runs_right_away_and_its_labels_stay_text()
    {
        await Page.GotoAsync("/designs/notifications/challenge");
        await Expect(Runner).ToContainTextAsync("Not solved yet.");
        await Page.Locator("white-board .sheet").GetByText("Server").ClickAsync(new() { Force = true });
        await Page.Keyboard.PressAsync("Control+a");
        await Page.Keyboard.PressAsync("Delete");
        await Expect(Runner).ToContainTextAsync("The board is empty.");

        await Page.Keyboard.PressAsync("b");
        await Page.Keyboard.InsertTextAsync("graph LR; Browser --> API --> d[(\"&lt;b&gt;MySQL\")]");

        await Expect(Runner.Locator(".design-notes dd").First).ToHaveTextAsync("Browser → API → <b>MySQL");
        await Runner.Locator(".widget-picture").ScrollIntoViewIfNeededAsync();
        await Expect(Runner.Locator(".widget-picture")).ToContainTextAsync("<b>MySQL");
        Assert.Empty(await Axe.Findings(Page, "a challenge"));
    }

    private async Task Resize(string box, string control, string count)
    {
        await Runner.GetByRole(AriaRole.Button, new() { Name = $"{box}," }).ClickAsync();
        await Expect(Runner.Locator(".widget-tools b")).ToHaveTextAsync(box);
        var field = Runner.Locator($"[data-name={control}] input:not([type=range])");
        await field.FillAsync(count);
        await field.PressAsync("Enter");
        await Expect(Runner.Locator($"[aria-label^='{box},'][aria-label*=' {count} ']")).ToBeVisibleAsync();
    }
}
