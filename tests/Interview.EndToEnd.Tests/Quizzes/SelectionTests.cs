using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.EndToEnd.Tests.Quizzes;

/// <summary>In practice, only the browser knows what's selected until it's checked.</summary>
public sealed class SelectionTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    [Trait("Category", "CI")]
    public async Task A_selection_survives_a_reload_and_only_checking_it_is_sent()
    {
        var events = 0;
        Page.WebSocket += (_, socket) => socket.FrameSent += (_, frame) =>
        {
            if (frame.Binary.AsSpan().IndexOf("DispatchEventAsync"u8) >= 0)
            {
                Interlocked.Increment(ref events);
            }
        };
        var quiz = await QuizPage.Start(Page);
        await quiz.FillIn(Repository.MainQuiz.Questions[0], isRight: false);
        await quiz.FillIn(Repository.MainQuiz.Questions[0], isRight: true);

        await Page.ReloadAsync();
        await quiz.IsAt(1);
        await quiz.Primary.ClickAsync();

        await Expect(quiz.Verdict).ToHaveTextAsync("Correct");
        Assert.Equal(1, events);
    }

    [Fact]
    public async Task A_selection_dismisses_the_warning_that_there_is_none()
    {
        var quiz = await QuizPage.Start(Page);
        await quiz.Primary.ClickAsync();
        await Expect(quiz.Status).Not.ToBeEmptyAsync();

        await quiz.Pick(2);

        await Expect(quiz.Status).ToBeEmptyAsync();
        await Expect(quiz.Inputs.Nth(2)).ToBeCheckedAsync();
    }

    [Fact]
    public async Task A_hint_that_rules_out_the_selected_option_deselects_it_for_good()
    {
        var source = Repository.Bank.Quizzes.First(
            quiz => quiz.Questions[0] is SingleChoiceQuestion { Hints.IsEmpty: true });
        var lastWrong = ((SingleChoiceQuestion)source.Questions[0]).Options.Last(option => !option.IsRight);
        var quiz = await QuizPage.Start(Page, slug: source.Slug);
        await quiz.Options.Filter(new() { HasText = lastWrong.Text.Plain }).ClickAsync();

        await quiz.Press("Hint");

        await Expect(quiz.Answer.Locator(":checked")).ToHaveCountAsync(0);
        await Page.ReloadAsync();
        await quiz.IsAt(1);
        await Expect(quiz.Answer.Locator(":checked")).ToHaveCountAsync(0);
    }
}
