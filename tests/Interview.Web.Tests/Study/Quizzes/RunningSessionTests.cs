using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Today;

namespace Interview.Web.Tests.Study.Quizzes;

/// <summary>Today and Practice offer every quiz and exam that's in progress.</summary>
public sealed class RunningSessionTests(AppWithClock app) : PlanTest(app)
{
    [Theory, InlineData("/"), InlineData("/practice")]
    public async Task An_exam_and_a_quiz_stay_listed_after_practicing_a_topic_and_the_exam_comes_first(string page)
    {
        var exam = await Browser.StartQuiz("exam");
        App.Pass(TimeSpan.FromMinutes(1));
        var quiz = await Browser.StartQuiz();
        App.Pass(TimeSpan.FromMinutes(1));
        const string List = "/questions?topic=replication/quorum";

        using var practice = await Browser.Submit(List, "form:has([value=practice-list])");

        Assert.StartsWith("/quiz/practice/", practice.Target(), StringComparison.Ordinal);
        var shown = await Browser.Page(page);
        Assert.Equal(exam, shown.QuerySelector(".continue a")?.GetAttribute("href"));
        Assert.NotNull(shown.QuerySelector($".continue a[href='{quiz}']"));
        Assert.Contains("The clock is running.", shown.Read(".continue"), StringComparison.Ordinal);
    }

    [Theory, InlineData("/"), InlineData("/practice")]
    public async Task Practice_that_was_set_up_stays_listed_after_practicing_a_topic(string page)
    {
        await Browser.StartQuiz();
        using var own = await Browser.Submit("/practice", "form:has([value=start-practice])");
        App.Pass(TimeSpan.FromMinutes(1));
        const string List = "/questions?topic=replication/quorum";

        using var list = await Browser.Submit(List, "form:has([value=practice-list])");

        Assert.NotNull((await Browser.Page(page)).QuerySelector($".continue a[href='{own.Target()}']"));
    }

    [Theory, InlineData(3), InlineData(4)]
    public async Task Today_offers_a_running_exam_on_the_day_of_the_interview_and_after_it(int daysLater)
    {
        await Start(3);
        App.Pass(daysLater);

        var exam = await Browser.StartQuiz("exam");

        Assert.NotNull((await Home()).QuerySelector($".continue a[href='{exam}']"));
    }
}
