using System.Globalization;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Quizzes;

public sealed class KeyboardTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private ILocator Focused => Page.Locator("*:focus");

    [Fact]
    public async Task The_whole_quiz_is_taken_with_the_keyboard_alone()
    {
        await Page.GotoAsync("/quiz/distributed-systems-30");
        await TabTo("Start practice");
        await Page.Keyboard.PressAsync("Enter");
        var quiz = new QuizPage(Page);
        var right = 0;
        for (var number = 1; number <= QuizPage.Questions; number++)
        {
            await quiz.IsAt(number);
            await PickOneOfFour(quiz, number);
            await FocusIsVisible();
            await Page.Keyboard.PressAsync("Enter");
            await RevealIfMissed(quiz);
            right += await quiz.Verdict.InnerTextAsync() == "Correct" ? 1 : 0;
            await FocusIsVisible();
            await MoveOn(quiz);
        }

        await Expect(Page.Locator(".score")).ToHaveTextAsync($"{right.ToString(CultureInfo.InvariantCulture)} of 30");
        await Page.TabTo("Review my mistakes", AriaRole.Link);
        await Page.Keyboard.PressAsync("Enter");
        await Expect(quiz.Heading).ToBeFocusedAsync();
        await MoveOn(quiz);
        await Expect(quiz.Bar).ToContainTextAsync("Mistake 2 of");
    }

    [Fact]
    public async Task A_practice_session_of_ten_takes_no_mouse()
    {
        await Page.GotoAsync("/practice?kind=single-choice");
        await Expect(Page.Locator(".page-header form")).ToContainTextAsync("One answer");
        await Page.GetByRole(AriaRole.Button, new() { Name = "Practice 10 questions" }).FocusAsync();
        await Page.Keyboard.PressAsync("Enter");
        var quiz = new QuizPage(Page);
        var retries = 0;
        for (var number = 1; number <= 10 + retries; number++)
        {
            await (number <= 10 ? quiz.IsAt(number) : quiz.IsAt(number - 10, "Retry"));
            await Expect(Page.Locator(".reason")).Not.ToBeEmptyAsync();
            await Page.Keyboard.PressAsync("1");
            await Page.Keyboard.PressAsync("Enter");
            await RevealIfMissed(quiz);
            retries += number <= 10 && await quiz.Verdict.InnerTextAsync() != "Correct" ? 1 : 0;
            await MoveOn(quiz);
        }

        await Expect(Page.Locator(".score")).ToContainTextAsync("of 10");
        await Page.GotoAsync("/progress");
        await Expect(Page.Locator(".subject-scores .marks i")).ToHaveCountAsync(10);
    }

    [Fact]
    public async Task An_exam_is_answered_flagged_and_handed_in_with_the_keyboard_alone()
    {
        await Page.GotoAsync($"/quiz/{QuizPage.Slug}");
        await TabTo("Take it timed");
        await Page.Keyboard.PressAsync("Enter");
        var quiz = new QuizPage(Page);
        await quiz.IsAt(1);
        await Page.Keyboard.PressAsync("3");
        await quiz.IsSaved();
        await TabTo("Flag");
        await Page.Keyboard.PressAsync("Space");
        await Expect(Focused).ToHaveAttributeAsync("aria-pressed", "true");
        await TabTo("1 of 30 : all questions");
        await Page.Keyboard.PressAsync("Enter");
        await Expect(Focused).ToHaveAccessibleNameAsync("Question 1, answered, flagged");
        await Page.Keyboard.PressAsync("Escape");
        await Expect(quiz.Heading).ToBeFocusedAsync();
        await Page.Keyboard.PressAsync("Shift+Tab");
        await Page.Keyboard.PressAsync("Enter");
        await Expect(quiz.Overview).ToBeVisibleAsync();
        await TabTo("Submit");
        await Page.Keyboard.PressAsync("Enter");

        await Expect(Page.Locator(".score")).ToContainTextAsync("of 30");
    }

    [Theory]
    [InlineData("/questions")]
    [InlineData("/search?q=quorum")]
    public async Task The_next_page_of_a_list_is_read_from_its_first_row(string address)
    {
        await Page.GotoAsync(address);
        while (await Page.GetByText("search isn't ready yet").IsVisibleAsync())
        {
            await Page.ReloadAsync();
        }

        await Page.Locator("a[rel=next]").PressAsync("Enter");

        await Expect(Page.Locator(".pager")).ToContainTextAsync("Page 2 of");
        await Expect(Focused.Locator(".pager")).ToBeVisibleAsync();
        await Expect(Page.Locator(".question-row, .data-list tbody tr").First).ToBeInViewportAsync();
    }

    /// <summary>Selects an option, alternating among shortcut keys, arrow keys, and the space bar.</summary>
    private async Task PickOneOfFour(QuizPage quiz, int number)
    {
        switch (number % 3)
        {
            case 0:
                await Page.Keyboard.PressAsync("4");
                await Expect(quiz.Inputs.Nth(3)).ToBeCheckedAsync();
                break;
            case 1:
                await Page.Keyboard.PressAsync("Tab");
                await Page.Keyboard.PressAsync("ArrowDown");
                await Expect(quiz.Inputs.Nth(1)).ToBeCheckedAsync();
                break;
            default:
                await Page.Keyboard.PressAsync("Tab");
                await Page.Keyboard.PressAsync("Space");
                await Expect(quiz.Inputs.Nth(0)).ToBeCheckedAsync();
                break;
        }
    }

    private async Task RevealIfMissed(QuizPage quiz)
    {
        await Expect(quiz.Verdict).ToBeVisibleAsync();
        await Expect(quiz.Answer.Locator(":checked")).ToBeFocusedAsync(); // Check doesn't move the focus.
        await Expect(Page.Locator("[data-announcer]")).ToContainTextAsync(await quiz.Verdict.InnerTextAsync());
        if (await Page.Locator("[value=reveal]").IsVisibleAsync())
        {
            await TabTo("Show answer");
            await Page.Keyboard.PressAsync("Enter");
            await Expect(quiz.Primary).ToBeFocusedAsync();
        }
    }

    private async Task MoveOn(QuizPage quiz)
    {
        if (await Page.Locator("[data-opens-run]").IsVisibleAsync())
        {
            await quiz.PressEnter();
        }

        await quiz.PressEnter();
    }

    private Task TabTo(string name) => Page.TabTo(name);

    private Task FocusIsVisible() => Page.FocusIsVisible();
}
