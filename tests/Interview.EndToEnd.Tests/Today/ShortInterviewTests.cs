using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Today;

public sealed class ShortInterviewTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    public async Task A_spoken_answer_continues_after_a_pause_and_leaves_a_transcript()
    {
        await Page.AddInitScriptAsync("window.SpeechRecognition = class { start() { window.ear = this; } abort() {} }");
        await Page.Clock.InstallAsync();
        await Page.GotoAsync("/speak/guide/replication/quorum");
        await Press("Dictate");
        await Expect(Page.Locator("#voice-goes")).ToBeVisibleAsync();
        await Press("Turn on microphone");

        await Page.EvaluateAsync("ear.onresult({ results: [[{ transcript: 'Write to two' }]] })");
        await Page.Clock.RunForAsync(3000);
        await Page.EvaluateAsync("ear.onresult({ results: [[{ transcript: 'and read from two' }]] })");
        await Press("Send");

        await Expect(Page.Locator(".mine")).ToContainTextAsync("Write to two and read from two");
        await Expect(Page.Locator("form.question")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task A_stage_of_a_design_is_spoken_compared_and_graded()
    {
        await Page.GotoAsync("/speak/design/chat/sizing");

        await Page.GetByRole(AriaRole.Button, new() { Name = "Start talking" }).ClickAsync();
        await Page.GetByRole(AriaRole.Button, new() { Name = "Compare" }).ClickAsync();
        await Page.Locator("#model-answer").ClickAsync(); // two quick clicks on the same button count as one
        await Page.GetByRole(AriaRole.Button, new() { Name = "Grade my answer" }).ClickAsync();

        await Expect(Page.Locator(".verdict")).ToContainTextAsync("points");
    }

    [Fact]
    public async Task The_clock_counts_down_from_ten_minutes()
    {
        await Page.Clock.InstallAsync();
        await Page.GotoAsync("/speak/guide/replication/quorum");
        var clock = Page.GetByRole(AriaRole.Timer);
        await Expect(clock).ToContainTextAsync("left");

        await Page.Clock.FastForwardAsync("11:00");

        await Expect(clock).ToContainTextAsync("over");
    }

    private Task Press(string name) =>
        Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();
}
