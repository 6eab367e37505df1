using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;

namespace Interview.EndToEnd.Tests.Quizzes;

public sealed class ProgressTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    public async Task A_total_filters_the_list_by_keyboard_and_a_row_leads_back_to_its_quiz()
    {
        var quiz = await QuizPage.Start(Page);
        await quiz.Check(0);
        var address = Page.Url;
        await Page.GotoAsync("/progress");

        await Page.Locator(".totals a").PressAsync("Enter");

        await Page.WaitForURLAsync("**/progress?kind=tests#scores");
        await Expect(Page.Locator("#scores .chip")).ToBeInViewportAsync();
        await Page.Locator(".score-row").PressAsync("Enter");
        await Page.WaitForURLAsync(address);
    }

    [Fact]
    public async Task A_subjects_line_opens_to_its_topics_by_keyboard()
    {
        await (await QuizPage.Start(Page)).Check(0);
        await Page.GotoAsync("/progress");
        var topic = Page.Locator(".subject-scores li a");
        await Expect(topic).ToBeHiddenAsync();

        await Page.Locator(".subject-scores summary").PressAsync("Enter");

        await Expect(topic).ToBeVisibleAsync();
    }
}
