using AngleSharp.Html.Dom;
using Interview.Questions;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;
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

        Assert.Equal("13 of 15", Text(evening.QuerySelector(".score")));
        Assert.Equal("Review my 2 mistakes", Text(evening.QuerySelector($".day-end a[href^='{InterviewUrl}']")));
        var progress = await Browser.Page("/progress");
        Assert.Equal(["13 of 13", "0 of 2"], progress.QuerySelectorAll(".score-row .figure").Select(Text));
        Assert.Equal(2, progress.QuerySelectorAll($".tries a[href^='{InterviewUrl}'][data-missed]").Length);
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
        var evening = Text((await EndDay()).QuerySelector(".day-end"));
        Assert.Contains("You missed this before, and got it today", evening, StringComparison.Ordinal);
        Assert.DoesNotContain("%", evening, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_review_shows_each_of_an_exams_mistakes_to_its_learner_alone()
    {
        var student = await Start(10);
        var exam = await Send("/quiz/exam", "form.ways");
        await student.TakeExam(exam, wrong: 5);
        var url = (await EndDay()).QuerySelector(".day-end .primary")!.GetAttribute("href")!;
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

    [Fact]
    public async Task An_exam_leads_and_the_review_reaches_the_mistakes_of_every_row()
    {
        var student = await Start(10, ("level", "Mid"), ("minutes", "120"));
        await Browser.CompleteInterview(InterviewUrl, Bank, isCorrect: false);
        var mock = await Browser.StartSolo(mode: "drills");
        await Browser.Step(mock, "end");
        await student.TakeExam(await Send("/quiz/exam", "form.ways"), wrong: 1);

        var evening = await EndDay();

        // The interview's question and its two drill answers, the exam's one, and all eight of the mock.
        Assert.Equal("29 of 30", Text(evening.QuerySelector(".score")));
        Assert.Matches(@"^You've reached the mid-level goal of \d+\.$", Text(evening.QuerySelector(".verdict-line")));
        Assert.Equal("Review my 12 mistakes", Text(evening.QuerySelector(".day-end .primary")));
        var second = await Browser.Page("/today/mistakes/2");
        Assert.Equal("Next: 10 more mistakes", Text(second.QuerySelector(".question-actions .primary")));
        var links = (await Browser.Page("/today/mistakes/3")).QuerySelectorAll("main a.line");
        Assert.Equal(
            [$"{InterviewUrl}?number=0#curveball", $"{mock}/report"], links.Select(link => link.GetAttribute("href")));
    }

    private async Task<IHtmlDocument> EndDay() => await Browser.Page(await Send("/", "[formaction='/today/end']"));
}
