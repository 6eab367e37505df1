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

    public ILocator Primary => page.Locator(".question-actions .primary");

    public ILocator Verdict => page.Locator(".answer-panel .verdict:visible");

    public ILocator Panel => page.Locator(".answer-panel:not([data-situation])");

    public ILocator Hints => page.Locator(".question-hint");

    public ILocator Status => page.Locator(".question-notice");

    public ILocator Bar => page.Locator(".quiz-bar");

    public ILocator Overview => page.Locator(".quiz-overview[open]");

    /// <summary>The number of the option whose feedback is open.</summary>
    public ILocator OpenTabNumber => Answer.Locator(".option[data-tab]:has(:checked) .option-key");

    public ILocator Clock => page.Locator("live-clock[kind=deadline]");

    /// <summary>The session in the page's address.</summary>
    public Guid Session => Guid.Parse(new Uri(page.Url).Segments[3].TrimEnd('/'));

    /// <summary>Starts a run from the quiz's own page.</summary>
    public static async Task<QuizPage> Start(
        IPage page, QuizMode mode = QuizMode.Practice, bool withConfidence = false, string slug = Slug)
    {
        if (withConfidence)
        {
            await page.GotoAsync("/settings");
            await page.RunAndWaitForResponseAsync(
                () => page.GetByLabel("Ask how confident I am").CheckAsync(),
                reply => reply.Request.Method == "POST" && reply.Url.EndsWith("/settings", StringComparison.Ordinal));
        }

        await page.GotoAsync($"/quiz/{slug}");
        await page.Locator(mode == QuizMode.Exam ? ".ways [value=exam]" : ".ways button:not([name])").ClickAsync();
        var quiz = new QuizPage(page);
        await quiz.IsAt(1);
        return quiz;
    }

    /// <summary>Waits until the question with the given one-based number is shown and interactive.</summary>
    public async Task IsAt(int number, string noun = "Question")
    {
        await Expect(Heading).ToContainTextAsync($"{noun} {Text(number)} of");
        await Expect(Primary).ToBeVisibleAsync();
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
                // An option that's just a number is also part of other options, and of their keys.
                var texts = await Options.Locator(".choice-text").AllInnerTextsAsync();
                var exact = texts.ToList().IndexOf(option.Text.Plain);
                await (exact >= 0 ? Pick(exact) : Options.Filter(new() { HasText = option.Text.Plain }).ClickAsync());
            }

            return;
        }

        if (question.Kind == "order")
        {
            await Answer.GetByLabel("Move down").First.ClickAsync();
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

    /// <summary>Waits for the result of a try, and goes on to the correct answer instead of trying again.</summary>
    public async Task Settle()
    {
        await Expect(Verdict).ToBeVisibleAsync();
        if (await page.Locator("[value=reveal]").IsVisibleAsync())
        {
            await page.Locator("[value=reveal]").ClickAsync();
        }

        await Expect(page.Locator("question-screen:defined .answer-more")).ToBeVisibleAsync();
        if (await page.Locator("[data-opens-run]").IsVisibleAsync())
        {
            await Primary.FocusAsync();
            await PressEnter();
        }
    }

    /// <summary>Presses Enter once the main button accepts it, which it doesn't right after Check.</summary>
    public async Task PressEnter()
    {
        await Expect(Primary).ToBeEnabledAsync();
        await page.Keyboard.PressAsync("Enter");
    }

    public Task OpenMore() => page.Locator(".answer-more > summary").ClickAsync();

    public async Task OpenOverview()
    {
        await Bar.GetByRole(AriaRole.Button).ClickAsync();
        await Expect(Overview).ToBeVisibleAsync();
    }

    /// <summary>Ends the session from its overview.</summary>
    public async Task Finish()
    {
        await OpenOverview();
        await Confirm();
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
        await IsSaved();
    }

    /// <summary>Waits until the server has confirmed every choice. An exam shows nothing when it has.</summary>
    public async Task IsSaved()
    {
        await Expect(page.Locator("saving-note")).ToBeEmptyAsync();
        await Expect(Status).ToHaveTextAsync("Saved.");
    }

    public Task Press(string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    /// <summary>Ends the session from its overview, which is already open.</summary>
    public Task Confirm() => Overview.Locator("[data-ends]").ClickAsync();

    /// <summary>The options as shown, in their order.</summary>
    public Task<IReadOnlyList<string>> OptionTexts() => page.Locator(".choice-text").AllInnerTextsAsync();

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
