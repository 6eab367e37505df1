using System.Globalization;
using System.Net;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Interview.Data.Sessions;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions.Kinds;
using Interview.Web.Study.Quizzes;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Quizzes;

/// <summary>Follows the main quiz's score from its result to the review, the plan, and the next sitting.</summary>
[Collection(nameof(SharedApp))]
public sealed class OneScoreTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private QuizSessions Sessions => app.Services.GetRequiredService<QuizSessions>();

    [Fact]
    public async Task Every_page_counts_first_tries_and_the_stored_points_keep_their_deductions()
    {
        // Question 2 is right after both hints, and question 1, a fix, on the second try.
        var url = await _browser.StartQuiz();
        var (user, session) = await Find(url);
        await app.Services.GetRequiredService<PracticeSessions>().RecordHint(user, session.Id, 1, Cancel);
        await app.Services.GetRequiredService<PracticeSessions>().RecordHint(user, session.Id, 1, Cancel);
        await Answer(user, session, index: 0, isRight: false);
        await Answer(user, session, index: 0, isRight: true, tryNumber: 2);
        await Complete(url, misses: [3, 8]);

        var result = await _browser.Page($"{url}/result");
        var progress = await _browser.Page("/progress");
        Assert.Equal("27 of 30", Read(result, "h1"));
        Assert.EndsWith("Practice, with 2 hints", Read(result, ".result-head .aside"), StringComparison.Ordinal);
        Assert.Equal("27 of 30", Read(await _browser.Page(MainQuiz.Url), ".score"));
        Assert.Equal("27 of 30", Read(progress, ".score-row .figure"));
        Assert.Equal(30, progress.QuerySelectorAll("#subjects .marks i").Length);
        Assert.Equal(3, progress.QuerySelectorAll("#subjects .marks [data-missed]").Length);
        var points = (await Find(url)).Session.Items.Sum(item => item.Answer!.Score);
        Assert.Equal(26 + (2.0 / 3) + (2.0 / 3), points, 9);
    }

    [Fact]
    public async Task A_retake_stands_beside_the_last_sitting_and_claims_no_level()
    {
        var first = await Take("practice", misses: [3, 8]);
        await app.Finish(await _browser.StartQuiz()); // A sitting that ended early is no basis for a comparison.
        var second = await Take("exam");

        Assert.Equal("You've reached the staff goal of 27.", Read(await _browser.Page($"{first}/result"), ".lead"));
        var retake = await _browser.Page($"{second}/result");
        Assert.Equal(
            "You've seen these before. An exam shows your level. Take an exam with new questions.",
            Read(retake, ".lead"));
        Assert.Equal(["+2", "±0", "±0", "±0"], ReadAll(retake, ".section-scores .aside"));
        Assert.Equal("Make a study plan", Read(retake, "main .primary"));
        var start = await _browser.Page(MainQuiz.Url);
        Assert.Equal(["30 of 30", "28 of 30"], ReadAll(start, ".rows b"));
        Assert.Equal("Last time: 28", Read(start, ".score-scale"));
    }

    [Fact]
    public async Task Looking_up_answers_during_an_exam_counts_as_having_seen_them()
    {
        var url = await _browser.StartQuiz(mode: "exam");
        foreach (var item in (await Find(url)).Session.Items.Take(10))
        {
            await _browser.Answer(item.Question.Id, ("help", "reveal"));
        }

        await Complete(url);

        Assert.Equal(
            "You've reached the mid-level goal. Senior is 21 on new questions, and you've seen 10 of these before.",
            Read(await _browser.Page($"{url}/result"), ".lead"));
    }

    [Fact]
    public async Task The_goal_follows_the_level_that_is_chosen_on_the_result()
    {
        var url = await Take("exam", misses: [.. Enumerable.Range(1, 11)]);
        const string Reached = "You've reached the mid-level goal. Senior is 21.";
        Assert.Equal(Reached, Read(await _browser.Page($"{url}/result"), ".lead"));

        using var changed = await _browser.Submit($"{url}/result", ".result-head form", ("level", "Staff"));

        Assert.Equal("You're 8 short of the staff goal.", Read(await changed.Page(), ".lead"));
        Assert.Equal("Staff goal: 27", Read(await _browser.Page(MainQuiz.Url), ".score-goal"));
    }

    [Theory, InlineData("practice"), InlineData("exam")]
    public async Task The_review_steps_through_the_mistakes_to_a_plan_that_starts_with_them(string mode)
    {
        var url = await Take(mode, misses: [7, 24]);
        var start = (await _browser.Page($"{url}/result")).QuerySelector("main .primary")!;
        Assert.Equal("Review my mistakes", start.TextContent.Trim());

        var first = await _browser.Page(start.GetAttribute("href")!);
        var second = await FollowMainButton(first);
        var plan = await FollowMainButton(second);

        Assert.StartsWith("Question 7 ·", Read(first, "#question-heading"), StringComparison.Ordinal);
        Assert.Equal("Your answer", Read(first, ".option:has([checked]) .option-tag"));
        Assert.StartsWith("Mistake 2 of 2", Read(second, ".quiz-bar button"), StringComparison.Ordinal);
        Assert.Equal(["Redlock", "Raft: the commit rule"], ReadAll(plan, ".new-plan .rows li"));
        var date = plan.QuerySelector("[name=date]")!.GetAttribute("value")!;
        using var made = await _browser.Submit("/plans/interview", ".interview-form", ("date", date));
        Assert.Equal(["Redlock", "Raft: the commit rule"], ReadAll(await _browser.Page("/"), ".day ol b").Take(2));
        Assert.Equal("Go to today's plan", Read(await _browser.Page($"{url}/review/24"), "main .primary > span"));
    }

    [Fact]
    public async Task A_review_says_that_a_question_was_left_blank_and_links_to_every_other()
    {
        var url = await _browser.StartQuiz(mode: "exam");
        await app.Finish(url);

        var review = await _browser.Page($"{url}/review/5");

        Assert.Equal("You didn't answer this.", Read(review, ".question .reason"));
        Assert.Equal(
            Enumerable.Range(1, 30).Select(number => $"{url}/review/{number}?show=all"),
            review.QuerySelectorAll(".quiz-cells a").Select(link => link.GetAttribute("href")));
    }

    [Fact]
    public async Task A_review_is_only_for_the_owner_of_a_finished_session()
    {
        var url = await _browser.StartQuiz(mode: "exam");

        using var early = await _browser.GetAsync(new Uri($"{url}/review/1", UriKind.Relative), Cancel);
        await app.Finish(url);

        Assert.Equal(HttpStatusCode.Redirect, early.StatusCode);
        Assert.NotNull((await _browser.Page($"{url}/review/1")).QuerySelector(".answer-panel"));
        await _browser.Page($"{url}/review/31", HttpStatusCode.NotFound);
        await app.CreateClient().Page($"{url}/review/1", HttpStatusCode.NotFound);
    }

    private static string Read(IParentNode page, string selector) => ReadAll(page, selector).First();

    private static IEnumerable<string> ReadAll(IParentNode page, string selector) => page.QuerySelectorAll(selector)
        .Select(element => element.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
        .Select(words => string.Join(' ', words));

    private Task<IHtmlDocument> FollowMainButton(IHtmlDocument page) =>
        _browser.Page(page.QuerySelector(".question-actions .primary")!.GetAttribute("href")!);

    private async Task<string> Take(string mode, params int[] misses)
    {
        var url = await _browser.StartQuiz(mode: mode);
        await Complete(url, misses);
        return url;
    }

    /// <summary>Answers the open questions, and ends the session.</summary>
    /// <param name="misses">The one-based numbers of the questions to get wrong.</param>
    private async Task Complete(string url, params int[] misses)
    {
        var (user, session) = await Find(url);
        foreach (var item in session.Items.Where(item => !item.IsAnswered))
        {
            await Answer(user, session, item.Index, isRight: !misses.Contains(item.Index + 1));
        }

        await app.Finish(url);
    }

    private async Task Answer(Guid user, Session session, int index, bool isRight, int tryNumber = 1)
    {
        var options = ((ChoiceQuestion)session.Items[index].Question).Options.ToList();
        var response = options.FindIndex(option => option.IsRight == isRight).ToString(CultureInfo.InvariantCulture);
        var submission = new Submission(user, session.Id, index, tryNumber, response, Confidence: null);
        (await Sessions.Answer(submission, Cancel)).Succeeded();
    }

    private async Task<(Guid User, Session Session)> Find(string url)
    {
        var id = url.Split('/')[^1];
        var owner = await app.Query("SELECT user_id FROM sessions WHERE lower(id) = $id", ("$id", id));
        var user = Guid.Parse((string)owner!);
        return (user, (await Sessions.Find(user, Guid.Parse(id), Cancel))!);
    }
}
