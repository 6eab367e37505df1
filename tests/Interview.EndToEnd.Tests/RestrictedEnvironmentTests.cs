using System.Diagnostics;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests;

/// <summary>Servers and browsers that lack something that a developer's machine has.</summary>
public sealed class RestrictedEnvironmentTests(Chromium chromium, RestrictedEnvironmentTests.AppWithoutTempFolder app)
    : BrowserTest(chromium, app), IClassFixture<RestrictedEnvironmentTests.AppWithoutTempFolder>
{
    [Fact]
    public async Task A_missing_temp_folder_is_logged_and_not_blamed_on_the_user()
    {
        Visitor.ExpectStatus(500);
        await Page.GotoAsync("/questions/import");
        var file = new FilePayload { Name = "cards.txt", MimeType = "text/plain", Buffer = new byte[200_000] };

        await Page.Locator("[type=file]").SetInputFilesAsync(file);

        await Expect(Page.Locator("main")).ToContainTextAsync("The problem is on our side.");
        Assert.Contains("isn't writable, so uploads", App.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_offline_answer_is_saved_without_the_crypto_functions_that_need_HTTPS()
    {
        await Page.AddInitScriptAsync("delete Crypto.prototype.randomUUID; delete Crypto.prototype.subtle;");
        await QuizPage.Start(Page);
        await Page.GotoAsync("/practice/offline");
        var form = Page.Locator("offline-session form.question");
        var question = Repository.Bank.Find((await form.GetAttributeAsync("data-id"))!)!;
        await new QuizPage(Page, form).FillIn(question, isRight: true);

        var response = await Page.RunAndWaitForResponseAsync(
            () => new QuizPage(Page).Primary.ClickAsync(), "**/practice/offline/answers/*");

        Assert.InRange(response.Status, 200, 299);
    }

    [Fact]
    public async Task An_embedded_scenario_plays_in_a_frame_that_allows_only_scripts()
    {
        await Page.GotoAsync("/embed?url=/scenarios/quorum"); // a page whose policy allows frames
        await Page.SetContentAsync(
            """<iframe sandbox="allow-scripts" width="900" height="700" src="/embed/scenarios/quorum"></iframe>""");
        var frame = Page.FrameLocator("iframe");
        await frame.GetByRole(AriaRole.Slider, new() { Name = "Write quorum" }).PressAsync("End");
        await Expect(frame.Locator("scenario-widget")).ToHaveAttributeAsync("data-outcome", "holds");

        await frame.GetByRole(AriaRole.Link, new() { Name = "Play", Exact = true }).ClickAsync();
        await Expect(frame.Locator(".controls")).ToBeVisibleAsync(); // hidden until the scripts have loaded

        await frame.Locator("scenario-stage").PressAsync("ArrowRight");

        await Expect(frame.Locator("scenario-stage")).ToHaveJSPropertyAsync("step", 1);
    }

    public sealed class AppWithoutTempFolder : AppProcess
    {
        protected override IEnumerable<string> Settings => ["--environment", "Production"];

        protected override bool WarmsUp => true;

        protected override ProcessStartInfo StartInfo()
        {
            var start = base.StartInfo();
            start.Environment["ASPNETCORE_TEMP"] = Path.Combine(start.WorkingDirectory, "missing");
            return start;
        }
    }
}
