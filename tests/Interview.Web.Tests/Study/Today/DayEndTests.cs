using AngleSharp.Html.Dom;
using Interview.Questions;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

public sealed class DayEndTests(AppWithClock app) : PlanTest(app)
{
    private const string InterviewUrl = "/speak/guide/replication/quorum";

    private QuestionBank Bank => App.Services.GetRequiredService<QuestionBank>();

    [Fact]
    public async Task The_score_counts_the_drill_and_no_self_rating()
    {
        var student = await Start(10, ("minutes", "120"));
        student.Misses = _ => false;
        await Learn(student);
        await Browser.CompleteInterview(InterviewUrl, Bank, isCorrect: true, until: "OpeningRating");
        await Browser.CompleteInterview(InterviewUrl, Bank, isCorrect: false);

        var evening = await EndDay();

        Assert.Equal("13 of 15", Text(evening.QuerySelector(".day-score")));
        Assert.Equal("Review my 2 mistakes", Text(evening.QuerySelector($".end a[href^='{InterviewUrl}']")));
        var progress = await Browser.Page("/progress");
        Assert.Equal("13 correct, 2 missed", Text(progress.QuerySelector(".study-days summary .aside")));
        Assert.Equal("2 missed", Text(progress.QuerySelector(".study-days a[href^='/speak/'] span")));
        Assert.Empty(progress.QuerySelectorAll("[data-standing=Shaky], [data-standing=Weak]"));
    }

    [Fact]
    public async Task A_miss_comes_back_as_the_mistake_and_then_a_new_question()
    {
        var student = await Start(10);
        student.Misses = number => number == 1;
        var guide = await Open();
        var missed = await Next(guide);
        await student.AnswerCard(missed);
        App.Pass(1);

        var mistake = await Open();
        var page = await Browser.Page(mistake);
        var next = await Send(mistake, "#next-step", ("item", "Reviews"));
        await student.AnswerCard(next);

        Assert.Equal("Yesterday you chose this", Text(page.QuerySelector("#question-heading")));
        Assert.Equal("Try a new one", Text(page.QuerySelector(".question-actions .primary")));
        Assert.NotEqual(missed, next, StringComparer.Ordinal);
        Assert.Equal(guide, $"/guides/{Bank.Find(next["/questions/".Length..])!.Topic}");
        var evening = Text((await EndDay()).QuerySelector(".end"));
        Assert.Matches("0% on day 1, 100% today.*You missed this before, and got it today", evening);
    }

    [Fact]
    public async Task The_review_shows_each_of_an_exams_mistakes_to_its_learner_alone()
    {
        var student = await Start(10);
        var exam = await Send("/quiz/exam", "form.ways");
        await student.TakeExam(exam, wrong: 5);
        var url = (await EndDay()).QuerySelector(".end .primary")!.GetAttribute("href")!;
        await App.CreateClient().Page(url, System.Net.HttpStatusCode.NotFound);

        for (var number = 1; number <= 5; number++)
        {
            var page = await Browser.Page(url);
            var inExam = await Browser.Page($"{exam}/review/{number}");
            Assert.Equal(Text(inExam.QuerySelector(".prompt")), Text(page.QuerySelector(".prompt")));
            url = page.QuerySelector(".question-actions .primary")!.GetAttribute("href")!;
        }

        Assert.Equal("/", url);
    }

    private async Task<IHtmlDocument> EndDay() => await Browser.Page(await Send("/", "[formaction='/today/end']"));
}
