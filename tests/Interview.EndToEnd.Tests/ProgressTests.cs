using Interview.Data.Sessions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests;

/// <summary>Looking back on quizzes, and on what they say.</summary>
public sealed class ProgressTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private ILocator Rows => Page.Locator(".data-list tbody tr");

    private ILocator Heading => Page.GetByRole(AriaRole.Heading, new() { Level = 1 });

    [Fact]
    public async Task Runs_are_filtered_and_sorted_at_once_and_the_address_keeps_it()
    {
        await QuizPage.Start(Page, QuizMode.Exam, slug: "consensus");
        await QuizPage.Start(Page, slug: "load");
        await QuizPage.Start(Page, slug: "consensus");
        await Page.GotoAsync("/history");
        await Expect(Heading).ToHaveTextAsync("3 sessions");

        await Link("Quiz").ClickAsync();
        await Page.WaitForURLAsync("**/history?sort=-title");
        await Expect(Rows.First).ToContainTextAsync("Caches");

        await Link("Exam").ClickAsync();
        await Expect(Heading).ToHaveTextAsync("1 exam");
        await Page.GetByRole(AriaRole.Group, new() { Name = "Quiz" }).GetByText("Caches").ClickAsync();
        await Expect(Page.GetByText("Nothing matches these filters.")).ToBeVisibleAsync();
        await Page.WaitForURLAsync("**/history?sort=-title&mode=exam&quiz=load");
        await Page.ReloadAsync();

        await Expect(Heading).ToContainTextAsync("No exams of “Caches");
        await Link("Clear filters").ClickAsync();
        await Expect(Rows).ToHaveCountAsync(3);
    }

    [Fact]
    public async Task The_figures_of_progress_are_shown_by_topic_and_sorted_with_the_keyboard_alone()
    {
        var quiz = await QuizPage.Start(Page);
        await quiz.Check(0);
        await Page.GotoAsync("/progress");
        await Expect(Heading).ToHaveTextAsync("Too early to tell");

        await Page.Locator(".known summary").PressAsync("Enter");
        await Link("Topics").FocusAsync();
        await Page.Keyboard.PressAsync("Enter");
        await Page.WaitForURLAsync("**/progress?show=topics");
        await Expect(Rows).ToHaveCountAsync(1);
        await Page.Keyboard.PressAsync("Tab");
        await Page.Keyboard.PressAsync("Enter");

        await Expect(Page.GetByRole(AriaRole.Columnheader, new() { Name = "Topic" }))
            .ToHaveAttributeAsync("aria-sort", "ascending");
        await Expect(Link("Topic")).ToBeFocusedAsync();
        await Expect(Link("Topic")).ToBeInViewportAsync();
        await Expect(Page.Locator(".known details[open]")).ToHaveCountAsync(1);
    }

    private ILocator Link(string name) => Page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });
}
