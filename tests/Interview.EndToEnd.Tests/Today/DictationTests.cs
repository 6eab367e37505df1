using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Today;

public sealed class DictationTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    /// <summary>A recognizer that delivers its <c>rest</c> only after it was asked to stop.</summary>
    private const string Recognizer = """
        window.SpeechRecognition = class {
            start() { window.ear = this; }
            abort() {}
            stop() {
                requestAnimationFrame(() => {
                    this.rest && this.onresult({ results: [[{ transcript: this.rest }]] });
                    this.onend();
                });
            }
        };
        """;

    [Theory]
    [InlineData("it looks up the code in")]
    [InlineData("")]
    public async Task Sending_while_dictating_waits_for_the_last_words(string heard)
    {
        await Dictate(heard, "it looks up the code in the cache");

        await Expect(await Send()).ToHaveTextAsync("it looks up the code in the cache");
    }

    [Fact]
    public async Task Stopping_a_dictation_keeps_its_last_words()
    {
        await Dictate("it looks up the code in", "it looks up the code in the cache");

        await Press("Pause microphone");

        await Expect(Page.Locator(".spoken-input textarea")).ToHaveValueAsync("it looks up the code in the cache");
    }

    [Fact]
    public async Task Following_a_link_while_dictating_leaves_the_last_words_in_the_draft()
    {
        await Dictate("it looks up the code in", "it looks up the code in the cache");

        await Page.Locator("a[href^='/guides']:visible").First.ClickAsync();
        await Expect(Page.Locator(".spoken-input")).ToHaveCountAsync(0);
        await Page.GoBackAsync();

        await Expect(Page.Locator(".spoken-input textarea")).ToHaveValueAsync("it looks up the code in the cache");
    }

    [Fact]
    public async Task A_spoken_answer_continues_after_a_pause_and_leaves_a_transcript()
    {
        await Page.AddInitScriptAsync(Recognizer);
        await Page.Clock.InstallAsync();
        await OpenPushback();
        await Press("Use my microphone");
        await Expect(Page.Locator("#voice-goes")).ToBeVisibleAsync();
        await Press("Turn on microphone");

        await Expect(Page.Locator("[data-listening]")).ToBeAttachedAsync();
        await Page.EvaluateAsync("ear.onresult({ results: [[{ transcript: 'Write to two' }]] })");
        await Page.Clock.RunForAsync(3000);
        await Page.EvaluateAsync("ear.onresult({ results: [[{ transcript: 'and read from two' }]] })");

        await Expect(await Send()).ToHaveTextAsync("Write to two and read from two");
    }

    [Fact]
    public async Task A_stage_of_a_design_is_spoken_compared_and_graded()
    {
        await Page.GotoAsync("/speak/design/chat/sizing");

        await Page.GetByRole(AriaRole.Button, new() { Name = "Use my microphone" }).WaitForAsync();
        await Page.GetByRole(AriaRole.Button, new() { Name = "Compare" }).ClickAsync();
        await Page.Locator("#model-answer").ClickAsync(); // two quick clicks on the same button count as one
        await Page.GetByRole(AriaRole.Button, new() { Name = "Grade my answer" }).ClickAsync();

        await Expect(Page.Locator(".verdict")).ToContainTextAsync("points");
    }

    /// <summary>Sends the answer, and goes on to the screen that shows its words.</summary>
    private async Task<ILocator> Send()
    {
        await Press("See a strong answer");
        return Page.Locator(".own-words .typed");
    }

    /// <summary>Makes a decision that works, after which the interviewer wants a spoken answer.</summary>
    private async Task OpenPushback()
    {
        await Page.GotoAsync("/explain/replication/quorum");
        await Page.Locator("[name=control-0][value='3']").CheckAsync();
        await Page.Locator("[name=control-1][value='1']").CheckAsync();
        await Press("Run it");
        await Expect(Page.Locator("spoken-answer:defined")).ToBeVisibleAsync();
        await Page.UntilReady();
    }

    private async Task Dictate(string heard, string said)
    {
        await Page.AddInitScriptAsync(Recognizer);
        await OpenPushback();
        await Press("Use my microphone");
        await Press("Turn on microphone");
        await Expect(Page.Locator("[data-listening]")).ToBeAttachedAsync();
        await Page.EvaluateAsync(
            "([transcript, rest]) => { ear.rest = rest; ear.onresult({ results: [[{ transcript }]] }); }",
            new[] { heard, said });
    }

    private Task Press(string name) =>
        Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();
}
