using System.Globalization;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Today;

public sealed class FirstMinutesTests(Chromium chromium, BuiltAppProcess app)
    : BrowserTest(chromium, app), IClassFixture<BuiltAppProcess>
{
    protected override bool HasServiceWorker => true;

    [Fact]
    public async Task Somebody_with_an_interview_in_ten_days_gets_a_plan_an_answer_explained_and_a_way_back()
    {
        await Page.GotoAsync("/");
        await Page.GetByRole(AriaRole.Link, new() { Name = "Skip to the plan" }).ClickAsync();
        var date = DateOnly.FromDateTime(DateTime.UtcNow.AddHours(-4)).AddDays(10); // a day ends at 4 in the morning
        await Page.GetByLabel("When is your interview?").FillAsync(date.ToString("O", CultureInfo.InvariantCulture));
        await Page.GetByRole(AriaRole.Radio, new() { Name = "Senior" }).CheckAsync();
        await Page.GetByRole(AriaRole.Button, new() { Name = "Make my plan" }).ClickAsync();

        await Expect(Page.GetByText("Interview in 10 days")).ToBeVisibleAsync();
        Assert.Empty(await Axe.Findings(Page, "today's plan"));
        await Page.GetByRole(AriaRole.Button, new() { Name = "Start", Exact = true }).ClickAsync();

        await new QuizPage(Page).Press("Teach me first");
        await Expect(Page.Locator("h1")).ToHaveTextAsync("The 30-second answer");
        Assert.Empty(await Axe.Findings(Page, "the step Read in the day's frame"));
        await new QuizPage(Page).Press("Continue");
        await Page.GetByRole(AriaRole.Link, new() { Name = "Show me" }).ClickAsync();
        await new QuizPage(Page).Press("Continue");
        await new QuizPage(Page).Press("Show answer");
        await new QuizPage(Page).OpenMore();
        Assert.Empty(await Axe.Findings(Page, "feedback"));
        await Expect(Page.Locator(".answer-idea a[href^='/guides/']")).ToBeVisibleAsync();

        await Page.GetByRole(AriaRole.Link, new() { Name = "Back to today's plan" }).ClickAsync();
        await Page.GetByRole(AriaRole.Button, new() { Name = "Continue", Exact = true }).ClickAsync();

        await Expect(Page.Locator(".quiz-bar")).ToContainTextAsync("8 min left");
        await Page.GotoAsync("/plans/interview");
        await Expect(Page.Locator(".interview-days summary")).ToHaveCountAsync(10);
        Assert.Empty(await Axe.Findings(Page, "the plan"));
    }
}
