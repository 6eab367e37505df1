using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;

namespace Interview.EndToEnd.Tests.Mocks;

public sealed class SoloTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private readonly List<string> _findings = [];

    private SoloPage Solo => new(Page);

    [Fact]
    [Trait("Category", "CI")]
    public async Task A_round_takes_no_mouse_and_has_no_finding_on_any_screen()
    {
        await Page.GotoAsync(SoloPage.SetupUrl);
        await CheckAndPress("Start");

        await ClarifyAndEstimate();
        await Design();
        await AnswerDeepDives();
        await TakeDrills();

        // Four estimates and one prediction were right.
        await Expect(Solo.Heading).ToHaveTextAsync("5 of 12");
        await CheckAndPress("Redo the 7 misses");
        await Expect(Page.Locator("estimate-field")).ToHaveCountAsync(1);
        Assert.True(_findings.Count == 0, string.Join('\n', _findings));
    }

    [Fact]
    public async Task The_clock_stands_still_during_feedback_and_a_pause_and_outlasts_a_reload()
    {
        var clock = Page.Locator("answer-clock time");
        await Page.Clock.InstallAsync();
        await Solo.Start();
        await Page.Clock.RunForAsync("10:00");
        await Solo.Press("I'm done asking");
        await AssertStandsStill("^3[345]:");

        await Solo.Press("Next");
        await Page.Clock.RunForAsync("10:00");
        await Page.ReloadAsync();
        await clock.ClickAsync();
        await AssertStandsStill("^2[345]:");

        async Task AssertStandsStill(string pattern)
        {
            var before = await clock.InnerTextAsync();
            await Page.Clock.RunForAsync("01:00");
            Assert.Matches(pattern, before);
            Assert.Equal(before, await clock.InnerTextAsync());
        }
    }

    [Fact]
    public async Task An_answer_is_dictated_only_after_the_page_has_said_where_the_voice_goes()
    {
        await Page.AddInitScriptAsync(
            "window.SpeechRecognition = class { start() { window.ear = this; } abort() { window.ear = null; } };");
        await Page.GotoAsync("/mock/add-a-node");
        await Solo.Press("Start", "I'm done asking", "Next");
        await Solo.Button("Speak").ClickAsync();
        await Expect(Page.Locator("#voice-goes:visible")).ToContainTextAsync("Your voice goes to your browser's maker");
        Assert.False(await Page.EvaluateAsync<bool>("Boolean(window.ear)"));
        await Solo.Button("Turn on microphone").ClickAsync();

        await Page.EvaluateAsync(
            "['use a', 'use a ring'].forEach((transcript) => ear.onresult({ results: [[{ transcript }]] }))");
        await Solo.Press("Compare");

        await Expect(Page.Locator(".said")).ToHaveTextAsync("use a ring");
        Assert.False(await Page.EvaluateAsync<bool>("Boolean(window.ear)"));
    }

    private async Task ClarifyAndEstimate()
    {
        await Type("Do links expire?");
        await Solo.PressEnter();
        await Expect(Page.Locator(".answer-panel")).ToContainTextAsync("Links don't expire");
        await Expect(Solo.Field).ToBeFocusedAsync();
        await CheckAndPress("I'm done asking", "Next");

        await Type("6M / day\n4.2k\n22 billion\n900\n7\n");
        await Expect(Page.Locator("estimate-field output").First).ToHaveTextAsync("= 69.4");
        await Expect(Solo.Button("Check")).ToBeFocusedAsync();
        await CheckAndPress("Check", "Next");
    }

    private async Task Design()
    {
        await Page.TabTo(Page.GetByLabel("+1 on the link's row"));
        await Page.Keyboard.PressAsync("Space");
        await Page.TabTo(Solo.Button("Start with a basic design"));
        await Page.Keyboard.PressAsync("Enter");
        await CheckAndPress("Run my design");
        await Expect(Page.Locator("main")).ToContainTextAsync("can't take the hottest key");
        await CheckAndPress("Move on", "Next");
    }

    private async Task AnswerDeepDives()
    {
        await Type("A counter.");
        await CheckAndPress("I've answered");
        await Expect(Solo.Field).ToBeFocusedAsync();
        await Expect(Solo.Field).ToBeEmptyAsync();
        await CheckAndPress("Compare");
        await Page.TabTo(Page.Locator(".own-checks input").First);
        await Page.Keyboard.PressAsync("Space");
        await CheckAndPress("Next");
        await Solo.Press("I've answered", "Compare", "Next", "I've answered", "Compare", "Next");
    }

    private async Task TakeDrills()
    {
        await Choose("2");
        await CheckAndPress("Run it", "Next");
        await Choose("Pin each user to one replica with sticky sessions");
        await CheckAndPress("Try my fix");
        await Expect(Page.Locator(".verdict:visible")).ToHaveTextAsync("Not quite");
        await CheckAndPress("Show answer", "Next");
        await Solo.Press("Show answer", "Next", "Show answer", "Next");
        await Solo.Press("Show answer", "Next", "Show answer", "See my report");
        await Expect(Page.Locator(".solo-report")).ToContainTextAsync("you covered 1 of 9 model answers");
    }

    private async Task Type(string text)
    {
        await Page.TabTo(Solo.Field);
        await Page.Keyboard.TypeAsync(text);
    }

    private async Task Choose(string option)
    {
        var input = Page.Locator($".option:has(.choice-text:text-is('{option}')) input");
        await Page.Keyboard.PressAsync((await input.GetAttributeAsync("data-key"))!);
        await Expect(input).ToBeCheckedAsync();
    }

    private async Task CheckAndPress(params string[] buttons)
    {
        foreach (var button in buttons)
        {
            _findings.AddRange(await Axe.Findings(Page, $"{await Solo.Heading.InnerTextAsync()} ({button})"));
            _findings.AddRange(await Adapting.Faults(Page));
            await Solo.Press(button);
        }
    }
}
