using System.Globalization;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Today;

/// <summary>The default plan starts with two topics whose situations have runs.</summary>
public sealed class FirstSittingTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string Words = "I'd renew it while the job runs.";

    private readonly List<string> _findings = [];

    private QuizPage Quiz => new(Page);

    [Fact]
    [Trait("Category", "CI")]
    public async Task Ten_minutes_ask_first_teach_after_a_miss_push_back_and_end_with_a_summary()
    {
        await Start();
        await DecideWrongly();
        await Fix();
        await AnswerQuestion();
        await DecideCorrectly();
        await AnswerPushback();

        await IsAt("That's 10 minutes.");
        var topics = Page.Locator(".sitting-end li");
        await Expect(topics.Locator("b")).ToHaveTextAsync(["Race conditions", "Distributed locks"]);
        await Expect(topics.Locator(".standing")).ToHaveTextAsync(["Started", "Started"]);
        await Page.GetByRole(AriaRole.Link, new() { Name = "Stop for now" }).ClickAsync();
        await Expect(Page.Locator(".headline .standings")).ToHaveTextAsync("0 solid, 2 started");

        // The fix isn't an answer.
        await Expect(Page.Locator(".subject-scores .marks i")).ToHaveCountAsync(3);
        await Expect(Page.Locator(".subject-scores [data-missed]")).ToHaveCountAsync(1);
        Assert.True(_findings.Count == 0, string.Join('\n', _findings));
    }

    private async Task Start()
    {
        await Page.GotoAsync("/plans/interview");
        await Page.GetByLabel("When is your interview?")
            .FillAsync(DateTime.UtcNow.AddDays(10).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture));
        await Quiz.Press("Make my plan");
        await Expect(Page.Locator(".day ol b")).ToHaveTextAsync(["Race conditions", "Distributed locks"]);
        await Quiz.Press("Start");
    }

    private async Task DecideWrongly()
    {
        await IsAt("How do you check for a seat and take it?");
        await Page.GetByLabel("Checks, then subtracts one").CheckAsync();
        await Page.GetByLabel("Read Committed").CheckAsync();
        await Quiz.Press("Run it");

        await IsAt("That breaks.");
        await Expect(Page.Locator("scenario-widget")).ToHaveAttributeAsync("data-outcome", "breaks");
        await Page.GetByRole(AriaRole.Link, new() { Name = "Learn why" }).ClickAsync();
    }

    private async Task Fix()
    {
        await IsAt("The 30-second answer");
        await Expect(Quiz.Primary).ToBeDisabledAsync();

        await Page.GetByLabel("Serializable").CheckAsync();
        await Expect(Page.Locator(".requirements [data-state=failed]")).ToContainTextAsync("Sold out");
        await Expect(Quiz.Primary).ToBeDisabledAsync();

        await Page.GetByLabel("Read Committed").CheckAsync();
        await Expect(Page.Locator(".requirements [data-state=failed]")).ToContainTextAsync("only once");
        await Page.GetByLabel("Locks the row, checks, and subtracts").CheckAsync();
        await Expect(Page.Locator(".fix")).ToHaveTextAsync("That works.");
        await Quiz.Press("Continue");
    }

    private async Task AnswerQuestion()
    {
        await IsAt("Race conditions");
        var question = Repository.Bank.Find(new Uri(Page.Url).AbsolutePath["/questions/".Length..])!;
        await Quiz.FillIn(question, isRight: true);
        await Quiz.Press("Check");
        await Expect(Quiz.Verdict).ToHaveTextAsync("Correct");
        await Quiz.Primary.ClickAsync();
    }

    private async Task DecideCorrectly()
    {
        await IsAt("What protects the count");
        await Page.GetByLabel("The database, which rejects an older holder").CheckAsync();
        await Page.GetByLabel("6 s").CheckAsync();
        await Quiz.Press("Run it");
    }

    private async Task AnswerPushback()
    {
        await IsAt("That works.");
        var pushback = await Page.Locator(".pushback h2").InnerTextAsync();
        await Page.GetByLabel("Your words").FillAsync(Words);
        await Page.ReloadAsync();
        await Expect(Page.Locator(".pushback h2")).ToHaveTextAsync(pushback);
        await Expect(Page.GetByLabel("Your words")).ToHaveValueAsync(Words);
        await Quiz.Press("See a strong answer");

        await IsAt(pushback);
        await Page.ReloadAsync();
        await Expect(Page.Locator(".own-words .typed")).ToHaveTextAsync(Words);
        await Expect(Page.Locator(".answer-comparison h2")).ToHaveTextAsync("A strong answer");
        await Quiz.Press("Next");
    }

    private async Task IsAt(string heading)
    {
        await Expect(Quiz.Heading).ToContainTextAsync(heading);
        await Expect(Quiz.Heading).ToBeFocusedAsync();
        await Page.UntilReady();
        _findings.AddRange(await Axe.Findings(Page, heading));
    }
}
