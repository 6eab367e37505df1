using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Quizzes;

public sealed class NothingIsLostTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    protected override bool HasServiceWorker => true;

    [Fact]
    public async Task A_reload_in_the_middle_shows_the_same_question_with_the_same_order_and_answer()
    {
        var quiz = await AnsweredTwo();
        var options = await quiz.OptionTexts();

        await Page.ReloadAsync();

        await IsWhereItWas(quiz, options);
    }

    [Fact]
    public async Task A_browser_that_was_closed_finds_the_run_from_the_quiz_page_and_from_the_history()
    {
        var quiz = await AnsweredTwo();
        var options = await quiz.OptionTexts();
        await Page.CloseAsync();

        var later = await Visitor.Context.NewPageAsync();
        await later.GotoAsync("/progress");
        await Expect(later.Locator(".score-row .figure")).ToContainTextAsync(" of 2");
        await later.GotoAsync($"/quiz/{QuizPage.Slug}");
        await later.GetByRole(AriaRole.Link, new() { Name = "Continue" }).ClickAsync();

        await IsWhereItWas(new QuizPage(later), options);
    }

    [Fact]
    public async Task A_cut_network_is_said_and_once_it_is_back_the_page_shows_what_is_saved_and_goes_on()
    {
        using var line = new CutLine(App.Address);
        await Page.GotoAsync(new Uri(line.Address, $"/quiz/{QuizPage.Slug}?mode=exam").ToString());
        await Page.GetByRole(AriaRole.Button, new() { Name = "Take it timed" }).ClickAsync();
        var quiz = new QuizPage(Page);
        await quiz.IsAt(1);
        await quiz.PickAndSave(0);
        var note = Page.Locator("saving-note");
        await Expect(note).ToBeEmptyAsync();
        Visitor.ExpectLostServer();

        line.Cut();
        await Expect(Page.ConnectionLost()).ToBeVisibleAsync();
        await quiz.Inputs.Nth(2).CheckAsync(new() { Force = true }); // reaches nobody
        await Expect(note).ToHaveTextAsync("Saving…");
        line.Restore();
        await Expect(Page.ConnectionLost()).ToBeHiddenAsync();

        await Expect(quiz.Inputs.Nth(0)).ToBeCheckedAsync();
        await quiz.IsAt(1);
        await Expect(note).ToContainTextAsync("Your last choice didn't reach us.");
        await quiz.PickAndSave(1);
        await Expect(note).ToBeEmptyAsync();
        Assert.Equal([1, 2], App.Database.Answers(quiz.Session).Select(answer => answer.Try));
    }

    private async Task<QuizPage> AnsweredTwo()
    {
        var quiz = await QuizPage.Start(Page);
        await quiz.Check(1);
        await quiz.AdvanceTo(2);
        await quiz.Check(2);
        return quiz;
    }

    private static async Task IsWhereItWas(QuizPage quiz, IReadOnlyList<string> options)
    {
        await quiz.IsAt(2);
        await Expect(quiz.Options.Nth(2).Locator(".option-tag")).ToBeVisibleAsync();
        await Expect(quiz.Verdict).ToBeVisibleAsync();
        Assert.Equal(options, await quiz.OptionTexts());
        await quiz.Settle();
        await quiz.AdvanceTo(3);
        await quiz.Check(0);
    }
}
