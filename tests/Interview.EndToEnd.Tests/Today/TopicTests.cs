using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Today;

public sealed class TopicTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string Topic = "/guides/replication/quorum";

    private ILocator Continue => Page.GetByRole(AriaRole.Button, new() { Name = "Continue", Exact = true });

    private ILocator Result => Page.Locator(".break-result");

    [Theory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task Continue_leads_through_the_four_steps_by_keyboard_without_sideways_scrolling(int width)
    {
        await Page.SetViewportSizeAsync(width, 844);

        await Read();
        await Break();
        await Answer();
        await Explain();

        await Page.WaitForURLAsync($"**{Topic}");
        await ExpectToFit();
        await Expect(Page.Locator(".topic-steps li[data-done]")).ToHaveCountAsync(4);
        await ExpectAccessible("a topic whose steps are done");
        await Page.GotoAsync("/guides/replication");
        await Expect(Page.Locator("#quorum .step-marks")).ToHaveAccessibleNameAsync("4 of 4 steps done");
        await ExpectAccessible("a subject with a finished topic");
    }

    [Fact]
    public async Task A_broken_system_stays_broken_after_a_reload()
    {
        await Page.GotoAsync($"{Topic}/break");
        await Page.UntilReady();
        await Page.Locator("[name=control-0][value='0']").CheckAsync();
        await Expect(Result).ToContainTextAsync("You broke it.");

        await Page.ReloadAsync();

        await Expect(Page.Locator("scenario-widget")).ToHaveAttributeAsync("data-outcome", "breaks");
        await Expect(Continue).ToBeEnabledAsync();
        await ExpectAccessible("the step Break it, solved");
    }

    private async Task Read()
    {
        await Page.GotoAsync(Topic);
        await Expect(Page.Locator("#short-answer .line-to-say")).ToContainTextAsync("W + R > N");
        await ExpectToFit();
        await Page.TabTo("Continue: break it");
        await Page.Keyboard.PressAsync("Enter");
    }

    private async Task Break()
    {
        await PressAt("Make a read miss the write.", "Tab", "ArrowRight");
        await Expect(Result).ToContainTextAsync("That's not it yet.");
        await Expect(Continue).ToBeDisabledAsync();

        // The focus stays on the control while its run is replaced.
        await Page.Keyboard.PressAsync("ArrowRight");
        await Expect(Result).ToContainTextAsync("You broke it.");
        await Expect(Page.Locator("scenario-widget")).ToHaveAttributeAsync("data-outcome", "breaks");
        await ExpectToFit();
        await Page.TabTo("Continue");
        await Page.Keyboard.PressAsync("Enter");
    }

    private async Task Answer()
    {
        await Page.WaitForURLAsync("**/questions/replication/smallest-read-quorum?for=replication/quorum");
        await PressAt("Answer · Quorums", "Tab", "3", "Enter");
        await LeaveCorrectAnswer();

        await Page.WaitForURLAsync("**/questions/replication/quorum-two-down?for=replication/quorum");
        var options = await new QuizPage(Page).OptionTexts();
        var correct = options.Index().Single(option => option.Item.StartsWith("Neither", StringComparison.Ordinal));
        await PressAt("Answer · Quorums", $"{correct.Index + 1}", "Enter");
        await LeaveCorrectAnswer();
    }

    private async Task LeaveCorrectAnswer()
    {
        var quiz = new QuizPage(Page);
        await Expect(quiz.Verdict).ToHaveTextAsync("Correct");
        await Expect(quiz.Bar).ToContainTextAsync("Step 3 of 4");
        await ExpectToFit();
        await quiz.PressEnter();
    }

    private async Task Explain()
    {
        await PressAt("How many replicas");
        await Page.TabInto("[name=control-0]");
        await Press("ArrowLeft", "ArrowLeft", "Tab", "ArrowRight", "Enter");
        await PressAt("That works.", "Enter");
        await Expect(Page.Locator(".answer-comparison")).ToBeVisibleAsync();
        await ExpectToFit();
        await new QuizPage(Page).PressEnter();
    }

    private async Task PressAt(string heading, params string[] keys)
    {
        await Expect(Page.GetByRole(AriaRole.Heading, new() { Name = heading })).ToBeFocusedAsync();
        await Page.UntilReady();
        await ExpectToFit();
        await Press(keys);
    }

    private async Task Press(params string[] keys)
    {
        foreach (var key in keys)
        {
            await Page.Keyboard.PressAsync(key);
        }
    }

    private async Task ExpectToFit()
    {
        var overflow = await Page.EvaluateAsync<int>("document.scrollingElement.scrollWidth - innerWidth");
        Assert.True(overflow <= 0, $"{Page.Url} scrolls sideways by {overflow} px.");
    }

    private async Task ExpectAccessible(string state)
    {
        var findings = await Axe.Findings(Page, state);
        Assert.True(findings.Count == 0, string.Join('\n', findings));
    }
}
