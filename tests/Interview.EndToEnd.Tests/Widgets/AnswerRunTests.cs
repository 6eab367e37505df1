using System.Text.RegularExpressions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Widgets;

public sealed class AnswerRunTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string MeasureLayout = """
        () => JSON.stringify([...document.querySelectorAll(".prompt, .option, .question-actions .primary")]
            .map(element => element.getBoundingClientRect())
            .map(({ top, width, height }) => [top, width, height]))
        """;

    private ILocator Headline => Page.Locator(".widget-sentence:visible");

    [Theory, InlineData(1366, 650), InlineData(390, 844)]
    public async Task A_wrong_fix_fails_in_view_and_then_the_answer_and_its_reason_are_in_view(int width, int height)
    {
        var quiz = await OpenFix(width, height);

        await Try(quiz, "qty > 0");
        await Expect(Headline).ToContainTextAsync("qty ends at −2");
        await ExpectInView(".option[data-state=wrong]", ".widget-sentence", ".race-ending", ".remark");

        await quiz.Press("Try again");
        await Expect(quiz.Heading).ToBeInViewportAsync();
        await Try(quiz, "qty >= n");
        await Expect(Headline).ToHaveTextAsync("All 6 timings work.");
        await ExpectInView(".option[data-state=right]", ".verdict", ".why", ".question-actions .primary");

        var races = await Page.RunAndWaitForPopupAsync(() => quiz.Panel.Locator(".run-settings:visible").ClickAsync());
        await Expect(races.Locator(".race-tiles button")).ToHaveCountAsync(6);
    }

    [Fact]
    public async Task After_a_final_miss_the_main_button_shows_the_correct_run_and_then_moves_on()
    {
        var quiz = await OpenFix(1366, 650);
        await quiz.Check(0);
        await quiz.AdvanceTo(2);

        await Try(quiz, "right after the commit");
        await ExpectInView(".race-board:has(.race-ending)", ".remark");
        await quiz.Press("Show the correct run");

        await Expect(Headline).ToContainTextAsync("The old name stays in Redis");
        await ExpectInView(".race-board", ".why");
        await quiz.Press("Next");
        await quiz.IsAt(3);
    }

    [Fact]
    public async Task The_question_only_slides_sideways_from_unanswered_to_finished()
    {
        var quiz = await OpenFix(1280, 800);
        var layout = await Page.EvaluateAsync<string>(MeasureLayout);

        await Try(quiz, "qty > 0");
        await Expect(quiz.Verdict).ToHaveTextAsync("Not quite");
        Assert.Equal(layout, await Page.EvaluateAsync<string>(MeasureLayout));
        await Try(quiz, "qty >= n");
        await quiz.OpenMore();

        await Expect(Page.Locator(".answer-more .sources")).ToBeInViewportAsync();
        Assert.Equal(layout, await Page.EvaluateAsync<string>(MeasureLayout));
    }

    [Fact]
    public async Task A_pressed_option_stays_under_the_pointer_while_the_question_slides()
    {
        await Page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.NoPreference });
        var quiz = await OpenFix(1366, 650);
        await quiz.Options.Filter(new() { HasText = "qty > 0" }).ClickAsync();
        var pressed = quiz.Options.Filter(new() { HasText = "one transaction" });
        var box = (await pressed.BoundingBoxAsync())!;
        Assert.InRange(box.X + (box.Width / 2), (1366 / 2) - 12, (1366 / 2) + 12);

        await Page.Mouse.MoveAsync(box.X + box.Width - 40, box.Y + (box.Height / 2));
        await Page.Mouse.DownAsync();
        await quiz.Primary.DispatchEventAsync("click");
        await Expect(Page.Locator(".question")).ToHaveCSSAsync("left", "0px");
        await Page.Mouse.UpAsync();

        await Expect(pressed.Locator("input")).ToBeCheckedAsync();
        await Expect(Page.Locator(".question")).ToHaveCSSAsync("translate", "none");
    }

    [Fact]
    public async Task A_final_miss_announces_the_correct_option_and_offers_no_picture_twice()
    {
        await Page.GotoAsync("/questions/failures/failover-across-a-broken-link");
        var quiz = new QuizPage(Page);

        await Try(quiz, "the old one had stopped");

        var announcer = Page.Locator("[data-announcer]");
        await Expect(announcer).ToContainTextAsync("Correct answer: Two primaries, each with orders");
        await Expect(announcer).ToContainTextAsync("Split brain. Say:");
        await Expect(quiz.Primary).ToHaveAccessibleNameAsync("Next question");
    }

    [Theory]
    [InlineData("concurrency/fencing-stale-holder", "asks the lock service", "still current.*expires.*late write")]
    [InlineData("consistency/four-reports", "at the same time", "Client B: reads .10, which starts during .*Client A")]
    public async Task A_timeline_is_read_in_order_of_time(string id, string option, string order)
    {
        await Page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        await Page.GotoAsync($"/questions/{id}");

        await Try(new QuizPage(Page), option);

        await Expect(new QuizPage(Page).Panel.Locator(".widget-picture svg:visible"))
            .ToHaveAttributeAsync("aria-label", new Regex(order, RegexOptions.None, TimeSpan.FromSeconds(1)));
    }

    [Fact]
    public async Task Tabs_and_More_work_without_the_server()
    {
        var quiz = await OpenFix(1280, 800);
        await Try(quiz, "qty >= n");
        await Expect(quiz.Verdict).ToHaveTextAsync("Correct");

        Visitor.ExpectLostServer();
        await Visitor.Context.SetOfflineAsync(true);
        await quiz.Options.Filter(new() { HasText = "one transaction" }).ClickAsync();
        await quiz.OpenMore();

        await Expect(quiz.Verdict).ToHaveTextAsync("Why this one is wrong");
        await Expect(Page.Locator(".answer-run:visible")).ToContainTextAsync("COMMIT");
        await Expect(Page.GetByText("Why the correct answer holds")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_multiple_choice_shows_its_verdict_when_its_checkboxes_become_tabs()
    {
        await Page.GotoAsync("/questions/consensus/myth-a-majority-has-it");
        foreach (var server in (string[])["S2", "S3", "S5"])
        {
            await Page.Locator(".option", new() { HasText = server }).ClickAsync();
        }

        await Page.Locator(".question-actions .primary").ClickAsync();

        await Expect(Page.Locator(".answer-more")).ToBeVisibleAsync();
        await Expect(Page.Locator(".verdict:visible")).ToHaveCountAsync(1);
    }

    private static async Task Try(QuizPage quiz, string option)
    {
        await quiz.Options.Filter(new() { HasText = option }).ClickAsync();
        await quiz.Primary.ClickAsync();
    }

    private async Task<QuizPage> OpenFix(int width, int height)
    {
        await Page.SetViewportSizeAsync(width, height);
        return await QuizPage.Start(Page);
    }

    private async Task ExpectInView(params string[] selectors)
    {
        foreach (var selector in selectors)
        {
            await Expect(Page.Locator($"{selector}:visible")).ToBeInViewportAsync(new() { Ratio = 0.99f });
        }
    }
}
