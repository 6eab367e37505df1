using System.Globalization;
using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Pages;

/// <summary>A running quiz, as a learner sees it.</summary>
/// <param name="form">The form of the question, where the page has several.</param>
public sealed class QuizPage(IPage page, ILocator? form = null)
{
    public const string Slug = "distributed-systems-30";

    public const int Questions = 30;

    public ILocator Heading => page.Locator("#question-heading");

    public ILocator Answer => form?.Locator("fieldset.answer") ?? page.Locator("fieldset.answer");

    public ILocator Options => Answer.Locator(".choice");

    public ILocator Inputs => page.Locator("fieldset.answer .choice input");

    public ILocator Primary => page.Locator("form.question button[type=submit].primary");

    public ILocator Verdict => page.Locator(".feedback .verdict");

    public ILocator Status => page.Locator("form.question .actions .status");

    public ILocator Bar => page.Locator(".quiz-bar");

    public ILocator Clock => page.Locator("count-down");

    /// <summary>The session in the page's address.</summary>
    public Guid Session => Guid.Parse(new Uri(page.Url).Segments[3].TrimEnd('/'));

    /// <summary>Starts a run from the quiz's own page.</summary>
    public static async Task<QuizPage> Start(
        IPage page, QuizMode mode = QuizMode.Practice, bool withCertainty = false, string slug = Slug)
    {
        await page.GotoAsync($"/quiz/{slug}{(mode == QuizMode.Exam ? "?mode=exam" : "")}");
        if (withCertainty)
        {
            await page.GetByText("Options", new() { Exact = true }).ClickAsync();
            await page.GetByRole(AriaRole.Switch, new() { Name = "Ask how confident I am" }).CheckAsync();
        }

        var button = mode == QuizMode.Exam ? "Take as an exam" : "Start practice";
        await page.GetByRole(AriaRole.Button, new() { Name = button }).ClickAsync();
        var quiz = new QuizPage(page);
        await quiz.IsAt(1);
        return quiz;
    }

    /// <summary>Waits until the question with the given one-based number is shown and interactive.</summary>
    public async Task IsAt(int number, string noun = "Question")
    {
        await Expect(Heading).ToContainTextAsync($"{noun} {Text(number)} of");
        await Expect(page.Locator("form.question .actions > button").First).ToBeVisibleAsync();
        await Expect(page.Locator("#question-heading:focus")).ToHaveCountAsync(1);
    }

    public Task Pick(int option) => Options.Nth(option).ClickAsync();

    /// <summary>Picks the right options or a wrong one; fills any other kind of input with some value.</summary>
    public async Task FillIn(Question question, bool isRight)
    {
        if (question is ChoiceQuestion choice)
        {
            foreach (var option in choice.Options.Where(option => option.IsRight == isRight).Take(isRight ? 9 : 1))
            {
                await Options.Filter(new() { HasText = option.Text.Plain }).ClickAsync();
            }

            return;
        }

        var parts = Answer.Locator("select, input");
        for (var part = 0; part < await parts.CountAsync(); part++)
        {
            if (await parts.Nth(part).Locator("option").CountAsync() is > 1 and var options)
            {
                await parts.Nth(part).SelectOptionAsync(new SelectOptionValue { Index = 1 + (part % (options - 1)) });
            }
            else if (await parts.Nth(part).GetAttributeAsync("type") == "text")
            {
                await parts.Nth(part).FillAsync(Text(part + 3));
                await parts.Nth(part).BlurAsync();
            }
            else
            {
                await Pick(0);
                return;
            }
        }
    }

    /// <summary>Answers a practice question and waits for the feedback.</summary>
    public async Task<bool> Check(int option)
    {
        await Pick(option);
        await Primary.ClickAsync();
        await Settle();
        return await Verdict.InnerTextAsync() == "Correct";
    }

    /// <summary>Waits for the result of a try, and reveals the answer instead of trying again.</summary>
    public async Task Settle()
    {
        await Expect(Verdict.Or(Status.Filter(new() { HasText = "Each new try" }))).ToBeVisibleAsync();
        if (!await Verdict.IsVisibleAsync())
        {
            if (await page.Locator("form.question .more").IsVisibleAsync())
            {
                await Press("More");
            }

            await Press("Show answer");
        }

        await Expect(Verdict).ToBeVisibleAsync();
    }

    /// <summary>Advances to the question with the given one-based number.</summary>
    public async Task AdvanceTo(int number)
    {
        await Primary.ClickAsync();
        await IsAt(number);
    }

    /// <summary>Picks an exam answer and waits for the save confirmation.</summary>
    public async Task PickAndSave(int option)
    {
        await Pick(option);
        await Expect(Status).ToContainTextAsync("Saved at");
    }

    public Task Press(string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    /// <summary>Confirms the prompt to end the quiz.</summary>
    public Task Confirm() => page.GetByRole(AriaRole.Alert).Locator("button.primary").ClickAsync();

    /// <summary>The options as shown, in their order.</summary>
    public Task<IReadOnlyList<string>> OptionTexts() => page.Locator(".choice-text").AllInnerTextsAsync();

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
