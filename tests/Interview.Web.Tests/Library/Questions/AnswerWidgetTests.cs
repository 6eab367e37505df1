using AngleSharp.Html.Dom;
using Interview.Data.Sessions;
using Interview.Data.Teams.Assessing;
using Interview.Practice.Choosing;
using Interview.Questions;
using Interview.Web.Study.Practice;
using Interview.Web.Tests.Hiring.Assessing;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library.Questions;

public sealed class AnswerWidgetTests(App app) : IClassFixture<App>
{
    private const string Widget = ".answer-runs";
    private const string ReadQuorum = "replication/from-three-copies-to-five";

    private readonly HttpClient _browser = app.CreateClient();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private QuizSessions Sessions => app.Services.GetRequiredService<QuizSessions>();

    [Fact]
    public async Task A_question_page_shows_it_only_after_a_valid_answer()
    {
        Assert.Null((await _browser.Page($"/questions/{ReadQuorum}")).QuerySelector(Widget));
        Assert.Null((await _browser.Answer(ReadQuorum, ("answer", "many"))).QuerySelector(Widget));

        var page = await _browser.Answer(ReadQuorum, ("answer", "3"));

        Assert.Equal(["3 Your answer", "4 Correct"], ListTabs(page));
    }

    [Theory, InlineData(1u), InlineData(2u)]
    public async Task A_wrong_number_is_shown_beside_the_result_for_its_variant(uint seed)
    {
        const string Family = "replication/family-missed-photo";
        var key = app.Services.GetRequiredService<QuestionBank>().Find(Family)!.Draw(seed).RightAnswer.Plain;

        var page = await _browser.Answer($"{Family}?variant={seed}", ("answer", "77"));

        Assert.Equal("Your answer: 77%", page.QuerySelector(".run-answer")!.TextContent.Trim());
        Assert.Contains(key, page.QuerySelector(".widget-sentence")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task At_a_miss_the_source_has_only_the_run_of_that_try()
    {
        const string Oversell = "concurrency/oversell-one-update";
        await _browser.GiveUp(Oversell, await Miss(Oversell, "transaction")); // Fills the cache with the final widgets.

        var page = await Miss(Oversell, "transaction");

        var source = page.QuerySelector(Widget)!.OuterHtml;
        Assert.Single(page.QuerySelectorAll("scenario-widget"));
        Assert.Contains("COMMIT", source, StringComparison.Ordinal);
        Assert.DoesNotMatch("(&gt;|>)=|shared=|/scenarios/|Correct|too few pairs", source);
    }

    [Fact]
    public async Task A_run_that_shows_the_answer_waits_and_then_opens_on_the_mistake()
    {
        const string Prediction = "replication/cancel-unpaid-orders";

        var missed = await Miss(Prediction, "gets errors");
        var final = await _browser.GiveUp(Prediction, missed);

        Assert.Null(missed.QuerySelector(Widget));
        Assert.DoesNotContain("the replica showed", missed.Body!.InnerHtml, StringComparison.Ordinal);
        Assert.Contains("the replica showed", final.QuerySelector(Widget)!.TextContent, StringComparison.Ordinal);
        Assert.Equal(4, ListTabs(final).Count());
        Assert.Equal("Errors", final.QuerySelector(".run-tabs [checked] + b")!.TextContent);
    }

    [Theory, InlineData("practice", 1), InlineData("exam", 0)]
    public async Task Practice_shows_it_after_the_answer_and_an_exam_only_in_the_review(string mode, int widgets)
    {
        var url = await _browser.StartQuiz(mode: mode);
        var session = Guid.Parse(url.Split('/')[^1]);
        Assert.Null((await _browser.Page(url)).QuerySelector(Widget));

        await Answer(session, attempt: 1, "1");
        Assert.Equal(widgets, (await _browser.Page(url)).QuerySelectorAll(Widget).Length);
        await Answer(session, attempt: 2, "2");
        await Answer(session, attempt: 3, "3");

        Assert.Equal(widgets, (await _browser.Page(url)).QuerySelectorAll(Widget).Length);
        Assert.Null((await _browser.Page($"{url}/result")).QuerySelector(Widget));
        await app.Finish(url);
        Assert.Contains("Cached late Correct", ListTabs(await _browser.Page($"{url}/result")), StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_corrected_mistake_keeps_its_tab()
    {
        var user = await FindOwner(Guid.Parse((await _browser.StartQuiz()).Split('/')[^1]));
        var wishes = new PracticeOptions(Wish.Best, 1, [], []) { Questions = [ReadQuorum] };
        var picker = app.Services.GetRequiredService<QuestionPicker>();
        var session = (await picker.Start(user, wishes, asksCertainty: false))!.Value;
        var url = $"/quiz/{(await Sessions.Find(user, session, Cancel))!.Quiz}/{session}";

        await Answer(session, attempt: 1, "3");
        Assert.Matches("R = 3, a read can miss", (await _browser.Page(url)).QuerySelector(Widget)!.TextContent);

        await Answer(session, attempt: 2, "4");
        Assert.Equal(["3 Your 1st try", "4 Correct"], ListTabs(await _browser.Page(url)));
    }

    [Fact]
    public async Task A_candidate_sees_it_neither_during_an_assessment_nor_with_the_answers()
    {
        var terms = HiringTeam.Terms with { Shows = CandidateView.Answers };
        var team = await HiringTeam.Create(app.Services, terms, ReadQuorum);
        var url = $"/assess/{(await team.Invite()).Key}";
        using var started = await _browser.Submit(url, "main form");
        var session = Guid.Parse((string)(await app.Query(
            "SELECT id FROM sessions WHERE quiz = $quiz", ("$quiz", $"assessment/{team.Assessment:n}")))!);

        await Answer(session, attempt: 1, "3");
        var running = await _browser.Page(url);
        await Sessions.Finish(await FindOwner(session), session, Cancel);
        await app.Query("UPDATE assessments SET closes_at = opens_at");
        var finished = await _browser.Page(url);

        Assert.NotNull(running.QuerySelector("form.question"));
        Assert.NotNull(finished.QuerySelector(".explanation"));
        Assert.All([running, finished], page => Assert.Null(page.QuerySelector(Widget)));
    }

    private static IEnumerable<string> ListTabs(IHtmlDocument page) =>
        page.QuerySelectorAll(".run-tabs label").Select(tab => tab.TextContent.Trim());

    private async Task<IHtmlDocument> Miss(string question, string option)
    {
        var page = await _browser.Page($"/questions/{question}");
        var choice = page.QuerySelectorAll(".choice")
            .Single(label => label.TextContent.Contains(option, StringComparison.Ordinal));
        return await _browser.SubmitCard(question, page, ("answer", choice.Children[0].GetAttribute("value")!));
    }

    private async Task Answer(Guid session, int attempt, string response)
    {
        var submission = new Submission(await FindOwner(session), session, 0, attempt, response, Certainty: null);
        Assert.NotNull((await Sessions.Answer(submission, Cancel)).Answer);
    }

    private async Task<Guid> FindOwner(Guid session) => Guid.Parse((string)(await app.Query(
        "SELECT user_id FROM sessions WHERE lower(id) = $id", ("$id", session.ToString())))!);
}
