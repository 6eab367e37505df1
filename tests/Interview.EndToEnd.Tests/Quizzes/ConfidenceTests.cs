using Interview.Data.Sessions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;

namespace Interview.EndToEnd.Tests.Quizzes;

public sealed class ConfidenceTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    public async Task A_practice_with_confidence_shows_the_calibration_at_the_end()
    {
        var quiz = await QuizPage.Start(Page, withConfidence: true);
        await quiz.Pick(0);
        await HowSure("3 · very sure");
        await quiz.Primary.ClickAsync();
        await quiz.Settle();
        await quiz.AdvanceTo(2);
        await HowSure("1 · not sure");
        await quiz.Check(1);
        await quiz.Finish();

        var rows = Page.Locator(".calibration tbody tr");
        await Expect(rows).ToHaveCountAsync(2);
        await Expect(rows.Nth(0)).ToContainTextAsync("1 · not sure");
        await Expect(rows.Nth(1)).ToContainTextAsync("3 · very sure");
    }

    [Fact]
    public async Task An_answer_of_an_exam_counts_with_and_without_a_confidence_level()
    {
        var quiz = await QuizPage.Start(Page, QuizMode.Exam, withConfidence: true);
        var session = quiz.Session;
        await quiz.PickAndSave(2);
        await quiz.AdvanceTo(2);
        await quiz.PickAndSave(0);
        await HowSure("2 · fairly sure");

        await quiz.Finish();

        await Expect(Page.Locator(".calibration tbody tr")).ToHaveCountAsync(1);
        Assert.Equal([0, 1], App.Database.Answers(session).Select(answer => answer.Index).Distinct());
    }

    private Task HowSure(string level) => Page.GetByLabel(level, new() { Exact = true }).CheckAsync();
}
