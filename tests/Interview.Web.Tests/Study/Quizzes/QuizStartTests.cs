using System.Net;
using Interview.Data.Sessions;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Quizzes;

[Collection(nameof(SharedApp))]
public sealed class QuizStartTests(App app)
{
    private const string Quiz = "/quiz/distributed-systems-30";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Quiz, "form.ways", "of 30")]
    [InlineData("/practice", "form:has([value=start-practice])", "of 10")]
    [InlineData("/quiz/exam", "form.ways", "of 30")]
    public async Task A_click_leads_to_the_first_question(string from, string form, string length)
    {
        var browser = app.CreateClient();
        var before = await app.Count("sessions");

        using var start = await browser.Submit(from, form, ("mode", "practice"));

        Assert.Equal(HttpStatusCode.Redirect, start.StatusCode);
        Assert.Equal(before + 1, await app.Count("sessions"));
        var page = await browser.Page(start.Target()!);
        var heading = page.QuerySelector("main h2")!.TextContent.Trim();
        Assert.StartsWith($"Question 1 {length}", heading, StringComparison.Ordinal);
        Assert.NotEmpty(page.QuerySelector(".prompt")!.TextContent.Trim());
        Assert.NotEmpty(page.QuerySelectorAll(".answer :is(input, select, textarea, button)"));
    }

    [Theory]
    [InlineData(Quiz, "form.ways")]
    [InlineData("/quiz/exam", "form.ways")]
    [InlineData("/practice", "form:has([value=start-practice])")]
    public async Task Continue_is_the_first_button_and_the_only_filled_one(string address, string form)
    {
        var browser = app.CreateClient();
        using var start = await browser.Submit(address, form, ("mode", "practice"));

        var page = await browser.Page(address);

        var first = page.QuerySelector("main :is(button, .button)")!;
        Assert.Equal("Continue", first.TextContent);
        Assert.Equal(start.Target(), first.GetAttribute("href"));
        Assert.Same(first, Assert.Single(page.QuerySelectorAll("main .primary")));
    }

    [Theory, InlineData(Quiz), InlineData("/quiz/exam")]
    public async Task A_page_from_before_the_running_attempt_offers_Continue_instead_of_ending_it(string address)
    {
        var browser = app.CreateClient();
        using var first = await browser.Submit(address, "form.ways");

        using var second = await browser.Submit(address, "form.ways", ("replaces", ""));

        var page = await browser.Page(second.Target()!);
        var continued = page.QuerySelector(".ways .primary")!.GetAttribute("href");
        Assert.Equal(first.Target(), continued);
    }

    [Theory, InlineData("practice"), InlineData("exam")]
    public async Task An_attempt_that_was_started_over_is_neither_continued_nor_compared_with_a_goal(string mode)
    {
        var browser = app.CreateClient();
        var old = await browser.StartQuiz(mode: mode);
        var (user, sessions) = (await app.FindOwner(old), app.Services.GetRequiredService<QuizSessions>());
        await sessions.Answer(new Submission(user, Guid.Parse(old.Split('/')[^1]), 0, 1, "0", null), Cancel);

        await app.Finish(await browser.StartQuiz());

        Assert.Equal("Start practice", (await browser.Page(Quiz)).Read(".ways .primary"));
        var result = await browser.Page($"{old}/result");
        Assert.Contains("29 blank.", result.Read(".result-head"), StringComparison.Ordinal);
        Assert.Null(result.QuerySelector(".level-choice"));
    }

    [Fact]
    public async Task The_result_of_practice_says_Practice_once()
    {
        var browser = app.CreateClient();
        using var start = await browser.Submit("/practice", "form:has([value=start-practice])");
        var session = start.Target()!;
        await app.Finish(session);

        Assert.Equal("Practice", (await browser.Page($"{session}/result")).Read(".result-head .aside"));
    }

    [Fact]
    public async Task Practice_continues_a_quiz_and_scores_none()
    {
        var browser = app.CreateClient();
        const string Question = "replication/quorum-overlap";
        var right = (await browser.Page($"/questions/{Question}")).QuerySelectorAll(".choice")
            .Single(option => option.TextContent.Contains("higher version", StringComparison.Ordinal))
            .QuerySelector("input")!.GetAttribute("value")!;
        await browser.Answer(Question, ("answer", right));
        var session = await browser.StartQuiz();

        var page = await browser.Page("/practice");

        Assert.Equal("30 min", page.Read($"a[href='{Quiz}'] span"));
        Assert.Equal(session, page.QuerySelector(".continue a")!.GetAttribute("href"));
    }

    [Theory]
    [InlineData("exam", "Timed")]
    [InlineData("practice", "Practice")]
    [InlineData("anything", "Practice")]
    public async Task The_way_that_was_chosen_stands_on_the_result(string mode, string way)
    {
        var browser = app.CreateClient();
        var session = await browser.StartQuiz(mode: mode);
        await app.Finish(session);

        var result = await browser.Page($"{session}/result");

        Assert.EndsWith(way, result.Read(".result-head .aside"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_form_of_another_site_starts_nothing()
    {
        var browser = app.CreateClient();
        await browser.Page(Quiz);
        var (users, sessions) = (await app.Count("users"), await app.Count("sessions"));

        using var answer = await browser.PostFromAnotherSite(Quiz, ("_handler", "start"), ("mode", "practice"));

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        Assert.Equal((users, sessions), (await app.Count("users"), await app.Count("sessions")));
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/questions")]
    [InlineData("/questions/replication/quorum-overlap")]
    [InlineData("/questions/replication/quorum-overlap?answer=0&_handler=practice")]
    [InlineData("/scenarios/quorum?said=both")]
    [InlineData(Quiz)]
    [InlineData($"{Quiz}?mode=exam&_handler=start")]
    [InlineData("/progress")]
    public async Task Reading_makes_no_visitor_and_no_session(string address)
    {
        var (users, sessions) = (await app.Count("users"), await app.Count("sessions"));

        using var answer = await app.CreateClient().GetAsync(new Uri(address, UriKind.Relative), Cancel);

        Assert.Equal((users, sessions), (await app.Count("users"), await app.Count("sessions")));
        var cookies = answer.Headers.TryGetValues("Set-Cookie", out var set) ? set : [];
        Assert.DoesNotContain(cookies, cookie => cookie.StartsWith("__Host-interview.", StringComparison.Ordinal));
    }
}
