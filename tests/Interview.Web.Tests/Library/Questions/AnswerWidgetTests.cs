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
    private const string Widget = ".answer-widget";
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

        Assert.Matches("(?s)Your answer: R = 3.*Correct: R = 4", page.QuerySelector(Widget)!.TextContent);
        AssertOpensOn("quorum?n=5&w=2&r=3", page);
    }

    [Theory, InlineData(1u), InlineData(2u)]
    public async Task A_variant_shows_its_own_numbers(uint seed)
    {
        const string Family = "replication/family-missed-photo";

        var page = await _browser.Answer($"{Family}?variant={seed}", ("answer", "1"));

        AssertOpensOn(app.Services.GetRequiredService<QuestionBank>().Find(Family)!.Draw(seed).Scenario!, page);
    }

    [Theory, InlineData("practice", 1), InlineData("exam", 0)]
    public async Task Practice_shows_it_after_the_answer_and_an_exam_only_in_the_review(string mode, int widgets)
    {
        var url = await _browser.StartQuiz(mode: mode);
        var session = Guid.Parse(url.Split('/')[^1]);
        Assert.Null((await _browser.Page(url)).QuerySelector(Widget));

        await Answer(session, attempt: 1, "1");
        await Answer(session, attempt: 2, "2");
        await Answer(session, attempt: 3, "3");

        Assert.Equal(widgets, (await _browser.Page(url)).QuerySelectorAll(Widget).Length);
        Assert.Null((await _browser.Page($"{url}/result")).QuerySelector(Widget));
        await app.Finish(url);
        AssertOpensOn("cache-race?", await _browser.Page($"{url}/result"));
    }

    [Fact]
    public async Task It_stays_hidden_while_another_try_is_open()
    {
        var user = await FindOwner(Guid.Parse((await _browser.StartQuiz()).Split('/')[^1]));
        var wishes = new PracticeOptions(Wish.Best, 1, [], []) { Questions = [ReadQuorum] };
        var picker = app.Services.GetRequiredService<QuestionPicker>();
        var session = (await picker.Start(user, wishes, asksCertainty: false))!.Value;
        var url = $"/quiz/{(await Sessions.Find(user, session, Cancel))!.Quiz}/{session}";

        await Answer(session, attempt: 1, "3");
        Assert.Null((await _browser.Page(url)).QuerySelector(Widget));

        await Answer(session, attempt: 2, "4");
        AssertOpensOn("quorum?n=5&w=2&r=4", await _browser.Page(url));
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

    private static void AssertOpensOn(string link, IHtmlDocument page) => Assert.StartsWith(
        $"/scenarios/{link}",
        page.QuerySelectorAll($"{Widget} a")
            .First(anchor => anchor.TextContent.Contains("Open the full scenario", StringComparison.Ordinal))
            .GetAttribute("href"),
        StringComparison.Ordinal);

    private async Task Answer(Guid session, int attempt, string response)
    {
        var submission = new Submission(await FindOwner(session), session, 0, attempt, response, Certainty: null);
        Assert.NotNull((await Sessions.Answer(submission, Cancel)).Answer);
    }

    private async Task<Guid> FindOwner(Guid session) => Guid.Parse((string)(await app.Query(
        "SELECT user_id FROM sessions WHERE lower(id) = $id", ("$id", session.ToString())))!);
}
