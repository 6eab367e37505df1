using AngleSharp.Html.Dom;
using Interview.Questions;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;
using Interview.Web.Tests.Study.Explain;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

public sealed class DayEndTests(AppWithClock app) : PlanTest(app)
{
    private QuestionBank Bank => App.Services.GetRequiredService<QuestionBank>();

    [Fact]
    public async Task A_failed_take_is_listed_but_is_neither_in_the_score_nor_a_mistake()
    {
        var student = await Start(10, ("minutes", "120"));
        student.Misses = _ => false;
        var url = await Learn(student);
        await Browser.CompleteTake(url, Bank.FindSituations(url["/explain/".Length..])!, holds: false);

        var evening = await EndDay();

        Assert.Equal("12 of 12", Text(evening.QuerySelector(".score")));
        Assert.NotNull(evening.QuerySelector($".day-end a[href^='{url}?take=']"));
        Assert.DoesNotContain("mistake", Text(evening.QuerySelector(".day-end")), StringComparison.Ordinal);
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
        await Browser.Answer("replication/quorum-two-down", ("help", "reveal"));
        var mock = await Browser.StartSolo(mode: "drills");
        await Browser.Step(mock, "end");
        var redo = await Browser.StartSolo(mode: "drills");
        await Browser.Step(redo, "end");
        await student.TakeExam(await Send("/quiz/exam", "form.ways"), wrong: 1);

        var evening = await EndDay();

        // The question, the exam's one, and all eight of each mock.
        Assert.Equal("29 of 30", Text(evening.QuerySelector(".score")));
        Assert.Matches(@"^You've reached the mid-level goal of \d+\.$", Text(evening.QuerySelector(".verdict-line")));
        Assert.Equal("Review my 18 mistakes", Text(evening.QuerySelector(".day-end .primary")));
        var second = await Browser.Page("/today/mistakes/2");
        Assert.Equal("Next: 16 more mistakes", Text(second.QuerySelector(".question-actions .primary")));
        var links = (await Browser.Page("/today/mistakes/3")).QuerySelectorAll("main a.line");
        Assert.Equivalent(
            new[] { $"{mock}/report", $"{redo}/report" }, links.Select(link => link.GetAttribute("href")));
    }

    private async Task<IHtmlDocument> EndDay() => await Browser.Page(await Send("/", "[formaction='/today/end']"));
}
