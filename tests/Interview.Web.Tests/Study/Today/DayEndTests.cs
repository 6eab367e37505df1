using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;
using Interview.Web.Tests.Study.Explain;

namespace Interview.Web.Tests.Study.Today;

public sealed class DayEndTests(AppWithClock app) : PlanTest(app)
{
    [Fact]
    public async Task A_decision_that_broke_is_listed_beside_the_score_of_the_questions()
    {
        var student = await Start(10);
        student.Misses = _ => false;
        var url = await StudyUntil(student, "/explain/");
        await Browser.CompleteTake(url, Bank.FindSituations(GetTopic(url))!, holds: false);
        await DoStep(student, await StudyUntil(student, "/questions/"));

        var evening = await EndDay();

        Assert.Equal("1 of 1", Text(evening.QuerySelector(".score")));
        Assert.Equal("0 of 1 worked", evening.Read(".day-end li .figure"));
    }

    [Fact]
    public async Task A_miss_comes_back_tomorrow_with_something_new_and_the_evening_says_that_it_was_right()
    {
        const string Missed = "replication/quorum-two-down";
        var student = await Start(10);
        student.Misses = _ => false;
        await Browser.Answer(Missed, ("help", "reveal"));
        App.Pass(1);
        Assert.Equal("You missed it last time", (await Home()).Read(".day ol small"));

        var next = await Open();
        await DoStep(student, next);

        Assert.Equal(Bank.Find(Missed)!.Topic, GetTopic(next));
        Assert.DoesNotContain(Missed, next, StringComparison.Ordinal);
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

        Assert.Equal("29 of 30", Text(evening.QuerySelector(".score")));
        Assert.Matches(@"^You've reached the mid-level goal of \d+\.$", Text(evening.QuerySelector(".verdict-line")));

        // The question, and the exam's one.
        Assert.Equal(2, (await Browser.Page("/progress")).QuerySelectorAll("#subjects [data-missed]").Length);
    }
}
