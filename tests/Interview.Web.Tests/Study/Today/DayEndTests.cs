using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;
using Interview.Web.Tests.Study.Explain;

namespace Interview.Web.Tests.Study.Today;

public sealed class DayEndTests(AppWithClock app) : PlanTest(app)
{
    [Fact]
    public async Task A_failed_take_is_listed_but_is_neither_in_the_score_nor_a_mistake()
    {
        var student = await Start(10, ("minutes", "120"));
        student.Misses = _ => false;
        var url = await StudyUntil(student, "/explain/");
        await Browser.CompleteTake(url, Bank.FindSituations(url["/explain/".Length..])!, holds: false);

        var evening = await EndDay();

        Assert.Equal("2 of 2", Text(evening.QuerySelector(".score")));
        Assert.Equal("0 of 1 held", evening.Read(".day-end li .figure"));
        Assert.DoesNotContain("mistake", Text(evening.QuerySelector(".day-end")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_miss_comes_back_as_the_mistake_the_short_answer_and_a_new_question()
    {
        var student = await Start(10);
        student.Misses = number => number == 2;
        var missed = await DoStep(student, await StudyUntil(student, "/questions/"));
        await DoStep(student, await DoStep(student, missed));
        App.Pass(1);

        var mistake = await Open();
        var page = await Browser.Page(mistake);
        var answer = await Next(mistake);
        var next = await Next(answer);
        await student.AnswerCard(next);

        Assert.Equal("Yesterday you chose this", Text(page.QuerySelector("#question-heading")));
        Assert.Equal($"/guides/{Bank.FindAt(missed).Topic}/read", answer);
        Assert.NotEqual(missed, next, StringComparer.Ordinal);
        Assert.Equal(Bank.FindAt(missed).Topic, Bank.FindAt(next).Topic);
        var evening = Text((await EndDay()).QuerySelector(".day-end"));
        Assert.Contains("You missed this before, and got it today", evening, StringComparison.Ordinal);
        Assert.DoesNotContain("%", evening, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_past_answer_is_shown_to_its_learner_alone()
    {
        await Browser.Answer("replication/quorum-two-down", ("help", "reveal"));
        var url = (await Browser.Page("/progress")).QuerySelector(".tries a")!.GetAttribute("href")!;

        await Browser.Page(url);

        await App.CreateClient().Page(url, System.Net.HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task An_exam_leads_and_a_mocks_blanks_are_not_mistakes()
    {
        var student = await Start(10, ("level", "Mid"), ("minutes", "120"));
        await Browser.Answer("replication/quorum-two-down", ("help", "reveal"));
        await Browser.Step(await Browser.StartSolo(mode: "drills"), "end");
        await student.TakeExam(await Send("/quiz/exam", "form.ways"), wrong: 1);

        var evening = await EndDay();

        // The question, and the exam's one.
        Assert.Equal("29 of 30", Text(evening.QuerySelector(".score")));
        Assert.Matches(@"^You've reached the mid-level goal of \d+\.$", Text(evening.QuerySelector(".verdict-line")));
        Assert.Equal("Review my 2 mistakes", Text(evening.QuerySelector(".day-end .primary")));
    }
}
