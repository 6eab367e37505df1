using AngleSharp.Html.Dom;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Sessions;
using Interview.Data.Tests.Shortcuts;
using Interview.Practice.Choosing;
using Interview.Questions;
using Interview.Web.Study.Practice;
using Interview.Web.Tests.Hiring.Assessing;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library.Questions;

public sealed class AnswerWidgetTests(App app) : IClassFixture<App>
{
    private const string Widget = ".answer-panel:not([data-situation]) .answer-run";
    private const string ReadQuorum = "replication/from-three-copies-to-five";

    private readonly HttpClient _browser = app.CreateClient();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private QuizSessions Sessions => app.Services.GetRequiredService<QuizSessions>();

    [Fact]
    public async Task A_guides_drawing_appears_only_after_the_answer_and_earns_no_badge()
    {
        var bank = app.Services.GetRequiredService<QuestionBank>();
        var question = bank.Questions.First(question => question is { Drawing: not null, Kind: "single-choice" });
        Assert.Null((await _browser.Page($"/questions/{question.Id}")).QuerySelector(".answer-drawing"));

        var page = await _browser.Answer(question.Id, ("help", "reveal"));

        Assert.Equal(question.Drawing!.Caption, page.QuerySelector(".drawing-caption")!.TextContent);
        Assert.NotNull(page.QuerySelector(".answer-drawing svg"));
        Assert.Null(page.QuerySelector(".proved"));
    }

    [Theory]
    [InlineData("replication/leader-that-was-replaced", 0, "The correct fix", true)]
    [InlineData("failures/last-server-standing", 3, "The correct fix", false)]
    [InlineData("failures/myth-fail-stop", 1, "What happens", false)]
    [InlineData("failures/green-light-slow-photos", 1, "What happens", false)]
    public async Task Each_picture_says_whose_it_is(string id, int option, string label, bool isJoined)
    {
        var page = await _browser.Answer(id, ("help", "reveal"));

        var owner = Assert.Single(page.QuerySelectorAll($".run-owner[data-tabs~='{option}']"));
        Assert.Equal((label, isJoined), (owner.TextContent, owner.HasAttribute("data-own")));
    }

    [Fact]
    public async Task A_question_page_shows_it_only_after_a_valid_answer()
    {
        Assert.Null((await _browser.Page($"/questions/{ReadQuorum}")).QuerySelector(Widget));
        Assert.Null((await _browser.Answer(ReadQuorum, ("answer", "many"))).QuerySelector(Widget));

        var page = await _browser.Answer(ReadQuorum, ("answer", "3"));

        Assert.Equal(["3, wrong", "4, correct"], ListTabs(page));
    }

    [Theory]
    [InlineData("concurrency/snapshot-and-write-skew", null, true)]
    [InlineData("concurrency/refund-during-checkout", "The picture shows one chosen order of events.", true)]
    [InlineData("failures/myth-fail-stop", "Every option has the same picture.", false)]
    public async Task How_a_run_was_made_is_under_More(string id, string? note, bool hasBadge)
    {
        var page = await _browser.Answer(id, ("help", "reveal"));

        Assert.Equal(note, page.QuerySelector(".answer-more .answer-notes p")?.TextContent);
        Assert.DoesNotMatch("chosen order|same picture|Questions count", page.QuerySelector(Widget)!.TextContent);
        Assert.Equal(hasBadge, page.QuerySelector(".proved") is not null);
    }

    [Theory, InlineData(1u), InlineData(2u)]
    public async Task A_wrong_number_is_shown_beside_the_result_for_its_variant(uint seed)
    {
        const string Family = "replication/family-missed-photo";
        var key = app.Services.GetRequiredService<QuestionBank>().Find(Family)!.Draw(seed).RightAnswer.Plain;

        var page = await _browser.Answer($"{Family}?variant={seed}", ("answer", "77"));

        Assert.Equal("77", page.QuerySelector("[name=answer]")!.GetAttribute("value"));
        Assert.Equal(["77%", key], page.QuerySelectorAll(".answer-numbers b").Select(number => number.TextContent));
        Assert.Contains(key, page.QuerySelector(".widget-sentence")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task At_a_miss_the_source_has_only_the_run_of_that_try()
    {
        const string Oversell = "concurrency/oversell-one-update";
        await _browser.GiveUp(Oversell, await Miss(Oversell, "transaction")); // Fills the cache with the final widgets.

        var page = await Miss(Oversell, "transaction");

        var source = page.QuerySelector(".answer-panel")!.OuterHtml;
        Assert.Single(page.QuerySelectorAll("scenario-widget"));
        Assert.Contains("COMMIT", source, StringComparison.Ordinal);
        Assert.DoesNotMatch("(&gt;|>)=|shared=|/scenarios/|Correct|too few pairs", source);

        // The correct option comes first in the file, so a tab's number mustn't be its place there.
        Assert.Equal("0", Assert.Single(page.QuerySelectorAll("[data-tab]")).GetAttribute("data-tab"));
    }

    [Theory]
    [InlineData("concurrency/oversell-one-update", "one transaction", true)] // a fix
    [InlineData("failures/cap-cut-off-side", "show the balance it has", false)] // a fix whose run shows the answer
    [InlineData("replication/cancel-unpaid-orders", "gets errors", false)] // a prediction
    [InlineData("concurrency/old-name-in-the-cache", "lazily", false)] // an explanation
    public async Task A_miss_opens_on_its_run_and_only_a_fix_gets_another_try(string id, string option, bool canRetry)
    {
        var page = await Miss(id, option);

        Assert.Equal("Not quite", page.ReadVerdict());
        Assert.NotNull(page.QuerySelector(Widget));
        Assert.Equal(canRetry, page.QuerySelector("[data-checks]") is not null);
        Assert.Equal(canRetry ? 1 : 4, page.QuerySelectorAll(".option[data-tab]").Length);
    }

    [Fact]
    public async Task Checking_a_failed_option_again_costs_no_try()
    {
        const string Oversell = "concurrency/oversell-one-update";
        var missed = await Miss(Oversell, "one transaction");
        var tried = missed.QuerySelector("[checked]")!.GetAttribute("value")!;

        var page = await _browser.SubmitCard(Oversell, missed, ("answer", tried));

        Assert.Single(page.QuerySelectorAll("[name=tried]"));
        Assert.Equal("Choose another option first.", page.QuerySelector(".question-notice")!.TextContent.Trim());
    }

    [Theory]
    [InlineData("concurrency/fencing-stale-holder", "A stalls with number 33", "late write|rejected|overwrit")]
    [InlineData("failures/failover-across-a-broken-link", "West promotes its replica", "lacks")]
    public async Task The_picture_before_an_answer_has_no_outcome_even_in_its_source(
        string id, string stated, string outcome)
    {
        var source = (await _browser.Page($"/questions/{id}")).QuerySelector("[data-situation] .answer-run")!;

        Assert.Contains(stated, source.TextContent + source.OuterHtml, StringComparison.Ordinal);
        Assert.DoesNotMatch(outcome, source.OuterHtml);
    }

    [Theory]
    [InlineData("consensus/homegrown-raft")]
    [InlineData("consistency/four-reports")]
    [InlineData("concurrency/oversell-one-update")]
    [InlineData("replication/drill-two-down-of-five")]
    public async Task A_question_without_a_real_picture_has_no_panel_before_its_answer(string id)
    {
        var page = await _browser.Page($"/questions/{id}");

        Assert.Null(page.QuerySelector("question-screen[data-runs]")!.QuerySelector(".answer-panel"));
    }

    [Theory, InlineData("practice", true), InlineData("exam", false)]
    public async Task Practice_shows_it_after_the_answer_and_an_exam_only_in_the_review(string mode, bool isShown)
    {
        var url = await _browser.StartQuiz(mode: mode);
        var session = Guid.Parse(url.Split('/')[^1]);
        Assert.Null((await _browser.Page(url)).QuerySelector(Widget));

        await Answer(session, attempt: 1, "1");
        Assert.Equal(isShown, (await _browser.Page(url)).QuerySelector(Widget) is not null);
        Assert.Null((await _browser.Page($"{url}/result")).QuerySelector(Widget));
        await app.Finish(url);
        Assert.Equal(4, (await _browser.Page($"{url}/review")).QuerySelectorAll(Widget).Length);
    }

    [Fact]
    public async Task A_corrected_mistake_keeps_its_tab()
    {
        var user = await FindOwner(Guid.Parse((await _browser.StartQuiz()).Split('/')[^1]));
        var wishes = new PracticeOptions(Wish.Best, 1, [], []) { Questions = [ReadQuorum] };
        var picker = app.Services.GetRequiredService<QuestionPicker>();
        var session = (await picker.Start(user, wishes, asksConfidence: false))!.Value;
        var url = $"/quiz/{(await Sessions.Find(user, session, Cancel))!.Quiz}/{session}";

        await Answer(session, attempt: 1, "3");
        Assert.Matches("R = 3, a read can miss", (await _browser.Page(url)).QuerySelector(Widget)!.TextContent);

        await Answer(session, attempt: 2, "4");
        Assert.Equal(["3, wrong", "4, correct"], ListTabs(await _browser.Page(url)));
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
        Assert.All([running, finished], page => Assert.Null(page.QuerySelector("scenario-widget, .answer-idea")));
    }

    private static IEnumerable<string> ListTabs(IHtmlDocument page) =>
        page.QuerySelectorAll(".try-tabs .choice-text").Select(tab => tab.TextContent.Trim());

    private async Task<IHtmlDocument> Miss(string question, string option)
    {
        var page = await _browser.Page($"/questions/{question}");
        var choice = page.QuerySelectorAll(".choice")
            .Single(label => label.TextContent.Contains(option, StringComparison.Ordinal));
        return await _browser.SubmitCard(question, page, ("answer", choice.Children[0].GetAttribute("value")!));
    }

    private async Task Answer(Guid session, int attempt, string response)
    {
        var submission = new Submission(await FindOwner(session), session, 0, attempt, response, Confidence: null);
        (await Sessions.Answer(submission, Cancel)).Succeeded();
    }

    private async Task<Guid> FindOwner(Guid session) => Guid.Parse((string)(await app.Query(
        "SELECT user_id FROM sessions WHERE lower(id) = $id", ("$id", session.ToString())))!);
}
