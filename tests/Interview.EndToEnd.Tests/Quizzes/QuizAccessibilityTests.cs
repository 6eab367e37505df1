using Interview.Data.Sessions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;

namespace Interview.EndToEnd.Tests.Quizzes;

public sealed class QuizAccessibilityTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private readonly List<string> _findings = [];

    [Fact]
    public async Task A_practice_has_no_finding_from_the_first_question_to_Progress()
    {
        var quiz = await QuizPage.Start(Page, withConfidence: true);
        await RunAxe("practice, open");
        await quiz.Primary.ClickAsync();
        await Expect(quiz.Status).ToContainTextAsync("Choose an answer first");
        await RunAxe("practice, without an answer");
        await AnswerUntilBothVerdicts(quiz);
        await quiz.OpenOverview();
        await RunAxe("practice, asked to stop");
        await quiz.Confirm();
        await Expect(Page.Locator(".score")).ToBeVisibleAsync();
        await Page.EvaluateAsync("document.querySelectorAll('details').forEach(one => one.open = true)");
        await RunAxe("result");
        await Page.GotoAsync("/progress");
        await Page.Locator(".subject-scores summary").First.ClickAsync();
        await Expect(Page.Locator(".subject-scores li").First).ToBeVisibleAsync();
        await RunAxe("progress");
        Report();
    }

    [Fact]
    public async Task An_exam_has_no_finding()
    {
        var quiz = await QuizPage.Start(Page, QuizMode.Exam);
        await quiz.PickAndSave(1);
        await quiz.Press("Flag");
        await Expect(Page.Locator(".flag[aria-pressed=true]")).ToBeVisibleAsync();
        await RunAxe("exam, saved and flagged");
        await quiz.OpenOverview();
        await RunAxe("exam, asked to hand in");
        Report();
    }

    /// <summary>Shows a right and a wrong answer.</summary>
    private async Task AnswerUntilBothVerdicts(QuizPage quiz)
    {
        var seen = new HashSet<bool>();
        for (var number = 1; seen.Count < 2; number++)
        {
            await Page.GetByLabel("2 · fairly sure", new() { Exact = true }).CheckAsync();
            var isRight = await quiz.Check(number % 4);
            if (seen.Add(isRight))
            {
                await RunAxe(isRight ? "practice, right" : "practice, wrong");
            }

            await quiz.AdvanceTo(number + 1);
        }
    }

    private async Task RunAxe(string state) => _findings.AddRange(await Axe.Findings(Page, state));

    private void Report() => Assert.True(_findings.Count == 0, string.Join('\n', _findings));
}
