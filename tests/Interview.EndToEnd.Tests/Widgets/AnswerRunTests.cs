using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;

namespace Interview.EndToEnd.Tests.Widgets;

public sealed class AnswerRunTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Theory, InlineData(1280, 800), InlineData(390, 844)]
    public async Task A_wrong_fix_fails_in_view_and_then_the_answer_and_its_reason_are_in_view(int width, int height)
    {
        await Page.SetViewportSizeAsync(width, height);
        var headline = Page.Locator(".widget-sentence:visible");
        var quiz = await QuizPage.Start(Page);
        await quiz.Check(0);
        await quiz.AdvanceTo(2);

        await quiz.Options.Filter(new() { HasText = "qty > 0" }).ClickAsync();
        await quiz.Primary.ClickAsync();
        await Expect(headline).ToContainTextAsync("qty ends at −2");
        await ExpectInView(".widget-sentence", ".race-ending", ".question .primary");

        await quiz.Options.Filter(new() { HasText = "qty >= n" }).ClickAsync();
        await quiz.Primary.ClickAsync();
        await ExpectInView(".verdict", ".right-answer", ".why", ".run-tabs", ".question .primary");
        await Expect(headline).ToHaveTextAsync("All 6 timings work.");

        await Page.Locator(".run-tabs :checked").PressAsync("ArrowRight");
        await Expect(headline).ToContainTextAsync("qty ends at −2");
        await Page.Locator(".race-tiles [data-result=holds]:visible").First.ClickAsync();
        await Expect(headline).ToHaveTextAsync("This timing happened to work.");
    }

    private async Task ExpectInView(params string[] selectors)
    {
        foreach (var selector in selectors)
        {
            await Expect(Page.Locator(selector)).ToBeInViewportAsync(new() { Ratio = 0.99f });
        }
    }
}
