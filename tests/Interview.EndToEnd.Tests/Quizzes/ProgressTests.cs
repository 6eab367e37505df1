using Interview.Data.Sessions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Quizzes;

/// <summary>Tests the quiz history and progress views.</summary>
public sealed class ProgressTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private ILocator Rows => Page.Locator(".data-list tbody tr");

    private ILocator Heading => Page.Locator("#history");

    [Fact]
    public async Task Runs_are_filtered_and_sorted_at_once_and_the_address_keeps_it()
    {
        await QuizPage.Start(Page, QuizMode.Exam, slug: "consensus");
        await QuizPage.Start(Page, slug: "load");
        await QuizPage.Start(Page, slug: "consensus");
        await Page.GotoAsync("/history");
        await Expect(Heading).ToHaveTextAsync("History: 3 sessions");

        await Link("Quiz").ClickAsync();
        await Page.WaitForURLAsync("**/history?sort=-title");
        await Expect(Rows.First).ToContainTextAsync("Caches");

        await Link("Timed").ClickAsync();
        await Expect(Heading).ToHaveTextAsync("History: 1 timed session");
        await Page.GetByRole(AriaRole.Group, new() { Name = "Quiz" }).GetByText("Caches").ClickAsync();
        await Expect(Page.GetByText("Nothing matches these filters.")).ToBeVisibleAsync();
        await Page.WaitForURLAsync("**/history?sort=-title&mode=exam&quiz=load");
        await Page.ReloadAsync();

        await Expect(Heading).ToContainTextAsync("No timed sessions of “Caches");
        await Link("Clear filters").ClickAsync();
        await Expect(Rows).ToHaveCountAsync(3);
    }

    [Fact]
    public async Task Sorting_the_history_by_keyboard_keeps_the_focus()
    {
        var quiz = await QuizPage.Start(Page);
        await quiz.Check(0);
        await Page.GotoAsync("/history");

        await Link("Quiz").FocusAsync();
        await Page.Keyboard.PressAsync("Enter");

        await Expect(Page.GetByRole(AriaRole.Columnheader, new() { Name = "Quiz" }))
            .ToHaveAttributeAsync("aria-sort", "ascending");
        await Expect(Link("Quiz")).ToBeFocusedAsync();
        await Expect(Link("Quiz")).ToBeInViewportAsync();
    }

    private ILocator Link(string name) => Page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });
}
