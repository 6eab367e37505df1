using System.Globalization;
using System.Text.RegularExpressions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Quizzes;

public sealed partial class PracticeTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    public async Task The_first_question_is_two_clicks_from_the_home_page_without_an_account()
    {
        await Page.GotoAsync("/");
        await Page.Locator("main .primary").ClickAsync();
        await Page.Locator(".ways .primary").ClickAsync();

        var quiz = new QuizPage(Page);
        await quiz.IsAt(1);
        await Expect(quiz.Options).ToHaveCountAsync(4);
        await Expect(Page.Locator("input[type=password], input[type=email]")).ToHaveCountAsync(0);
    }

    [Fact]
    [Trait("Category", "CI")]
    public async Task The_whole_quiz_explains_each_answer_and_the_mistakes_are_reviewed()
    {
        var quiz = await QuizPage.Start(Page);
        var wrong = new List<string>();
        for (var number = 1; number <= QuizPage.Questions; number++)
        {
            var prompt = await Page.Locator("form.question .prompt").InnerTextAsync();
            var isRight = number % 5 != 0;
            await quiz.FillIn(Repository.MainQuiz.Questions[number - 1], isRight);
            await quiz.Primary.ClickAsync();
            await Expect(quiz.Verdict).ToHaveTextAsync(isRight ? "Correct" : "Not quite");
            await Expect(quiz.Panel.Locator(isRight ? ".why:visible" : ".remark:visible")).ToHaveCountAsync(1);
            if (!isRight)
            {
                wrong.Add(prompt);
            }

            await quiz.Settle();
            await (number < QuizPage.Questions ? quiz.AdvanceTo(number + 1) : quiz.Primary.ClickAsync());
        }

        await Expect(Page.Locator(".score")).ToHaveTextAsync("24 of 30");
        await SectionsAddUp(24);
        await Review(quiz, wrong);
        await Page.GotoAsync("/progress");
        await Expect(Page.Locator(".score-row")).ToContainTextAsync("24 of 30");
    }

    [Fact]
    public async Task The_scenario_of_a_question_opens_with_its_values_and_the_way_back_leads_to_the_question()
    {
        var quiz = await QuizPage.Start(Page);
        var scenario = Page.GetByRole(AriaRole.Link, new() { Name = "Explore a related scenario" });
        for (var number = 1; number < 11; number++)
        {
            await quiz.Check(0);
            await quiz.AdvanceTo(number + 1);
        }

        await quiz.Check(0);
        await quiz.OpenMore();
        await scenario.ClickAsync();

        await Expect(Page).ToHaveURLAsync("/scenarios/quorum?n=3&w=2&r=2&down=2");
        await Expect(Page.Locator("scenario-page")).ToBeVisibleAsync();
        await Page.GoBackAsync();
        await quiz.IsAt(11);
        await Expect(quiz.Verdict).ToBeVisibleAsync();
    }

    private async Task SectionsAddUp(int right)
    {
        var rows = Page.Locator(".section-scores li");
        await Expect(rows).ToHaveCountAsync(4);
        var tallies = (await rows.AllInnerTextsAsync()).Select(row => OutOf().Match(row)).ToArray();

        Assert.Equal(["8", "7", "8", "7"], tallies.Select(tally => tally.Groups["all"].Value));
        Assert.Equal(right, tallies.Sum(tally => int.Parse(tally.Groups["right"].Value, CultureInfo.InvariantCulture)));
    }

    private async Task Review(QuizPage quiz, List<string> wrong)
    {
        await Page.GetByRole(AriaRole.Link, new() { Name = "Review my mistakes" }).ClickAsync();
        foreach (var (index, prompt) in wrong.Index())
        {
            await Expect(quiz.Bar).ToContainTextAsync($"Mistake {Text(index + 1)} of");
            await Expect(Page.Locator(".question .prompt")).ToHaveTextAsync(prompt);
            await Expect(quiz.Verdict).ToHaveTextAsync("Not quite");
            await quiz.Settle();
            await quiz.Primary.ClickAsync();
        }

        await Expect(Page.Locator("h1")).ToHaveTextAsync("Turn your mistakes into a plan");
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    [GeneratedRegex(@"(?<right>\d+) of (?<all>\d+)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex OutOf();
}
