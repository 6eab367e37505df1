using AngleSharp.Dom;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Today;

namespace Interview.Web.Tests.Study.Topics;

/// <summary>A mistake is a question whose latest answer is wrong.</summary>
public sealed class MistakeTests(AppWithClock app) : PlanTest(app)
{
    private const string Question = "/questions/failures/cap-cut-off-side";
    private const string Missed = "/questions?status=missed";

    [Fact]
    public async Task Practice_and_a_result_offer_mistakes_until_the_last_is_corrected()
    {
        var quiz = await TakeQuiz(wrong: 8, blank: 3);
        var url = await FindFirstUrl(Missed);

        for (var left = 8; left > 0; left--)
        {
            await AssertOffered(left);
            url = GetNextUrl(await Browser.AnswerAt(url, Bank.FindAt(url), isRight: true));
        }

        await AssertOffered(0);
        Assert.Equal("No mistakes are left here.", (await Browser.Page(url)).Read(".none p"));
        Assert.Equal("8 wrong, 3 blank", (await Browser.Page("/progress")).Read("[data-kind=Quiz] .end"));
        Assert.Equal("8 wrong, 3 blank.", (await Browser.Page($"{quiz}/result")).Read(".result-head .lead + p"));

        async Task AssertOffered(int count)
        {
            Assert.Equal(count, (await Browser.Page(Missed)).QuerySelectorAll(".question-row").Length);
            foreach (var page in new[] { "/practice", $"{quiz}/result" })
            {
                var link = (await Browser.Page(page)).QuerySelector("main a:contains(' mistakes')");
                Assert.Equal((page, count > 0), (page, link is not null));
            }
        }
    }

    [Fact]
    public async Task A_past_result_offers_only_its_own_mistakes()
    {
        var quiz = await TakeQuiz(wrong: 0);

        await Browser.Answer("messaging/retries-after-an-outage", ("help", "reveal"));

        Assert.Null((await Browser.Page($"{quiz}/result")).QuerySelector("main a:contains('my mistakes')"));
    }

    [Fact]
    public async Task A_topics_list_asks_for_confidence_only_if_the_learner_wants_that()
    {
        var url = await FindFirstUrl("/guides/failures/cap");
        Assert.Null((await Browser.Page(url)).QuerySelector("[name=certainty]"));

        using var saved = await Browser.Submit("/settings", "main form", ("certainty", "on"), ("zone", "UTC"));

        Assert.NotNull((await Browser.Page(url)).QuerySelector("[name=certainty]"));
    }

    [Theory, InlineData("/guides/failures/cap"), InlineData(Missed)]
    public async Task A_reload_keeps_a_wrong_answer_and_an_earlier_form_cannot_correct_it(string list)
    {
        if (list == Missed)
        {
            await Browser.AnswerAt(Question, Bank.FindAt(Question), isRight: false);
        }

        var url = await FindFirstUrl(list);
        var earlier = await Browser.Page(url);
        await Browser.AnswerAt(url, Bank.FindAt(url), isRight: false);

        var reloaded = await Browser.Page(url);
        var key = QuestionDriver.ListFields(Bank.FindAt(url), isRight: true);
        await Browser.SubmitCard(url["/questions/".Length..], earlier, key);
        await Browser.AnswerAt(url, Bank.FindAt(url), isRight: true);

        Assert.Null(earlier.ReadVerdict());
        Assert.NotNull(reloaded.ReadVerdict());
        Assert.Single((await Browser.Page(Missed)).QuerySelectorAll(".question-row"));
    }

    [Fact]
    public async Task A_question_by_itself_is_asked_afresh_after_Try_again_and_on_the_next_day()
    {
        var answered = await Browser.Answer(Question["/questions/".Length..], ("help", "reveal"));
        var again = answered.QuerySelector("a:contains('Try again')")!.GetAttribute("href")!;

        Assert.NotNull((await Browser.Page(Question)).ReadVerdict());
        Assert.Null((await Browser.Page(again)).ReadVerdict());
        App.Pass(1);
        Assert.Null((await Browser.Page(Question)).ReadVerdict());
    }

    private static string GetNextUrl(IParentNode page) =>
        page.QuerySelector(".question-actions .primary")!.GetAttribute("href")!;

    private async Task<string> FindFirstUrl(string list) =>
        (await Browser.Page(list)).QuerySelector(".question-row a")!.GetAttribute("href")!;
}
