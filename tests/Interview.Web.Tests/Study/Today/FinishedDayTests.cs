using System.Globalization;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;

namespace Interview.Web.Tests.Study.Today;

/// <summary>What a quiz, a mock, a setting, or a sign-in may do to today's list.</summary>
public sealed class FinishedDayTests(AppWithClock app) : PlanTest(app)
{
    [Fact]
    public async Task A_finished_day_stays_finished_after_a_quiz_leaving_its_topics_out_and_a_mock()
    {
        var student = await Start(10, ("minutes", "45"));
        await Learn(student);
        Assert.Equal("Day 1 is done", (await Home()).Read("h1"));

        var quiz = await TakeQuiz(wrong: 20);
        Assert.Equal("Day 1 is done", (await Home()).Read("h1"));

        await Send($"{quiz}/result", ".quiz-next form", ("change", "close"));
        Assert.Equal("Day 1 is done", (await Home()).Read("h1"));

        await FailMock();
        Assert.Equal("Day 1 is done", (await Home()).Read("h1"));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_finished_day_stays_finished_after_changing_minutes_subject_or_level(bool sawItsEnd)
    {
        await Learn(await Start(10, ("minutes", "45")));
        if (sawItsEnd)
        {
            Assert.Equal("Day 1 is done", (await Home()).Read("h1"));
        }

        foreach (var change in new[] { ("minutes", "120"), ("round", "Design"), ("level", "Staff") })
        {
            await Send(Plan, ".interview-form", ("date", In(10)), change);
            Assert.Equal("Day 1 is done", (await Home()).Read("h1"));
        }
    }

    [Fact]
    public async Task Keep_going_adds_ten_minutes_to_a_finished_day_which_then_ends_again()
    {
        var student = await Start(10, ("minutes", "45"));
        await Learn(student);

        var step = await Send("/", "form:has([value=keep-going])");

        Assert.Equal("10 min left", (await Browser.Page(step)).Read(".day-frame span.aside"));
        var summary = await Browser.Page(await StudyUntil(student, Summary));
        Assert.InRange(summary.QuerySelectorAll(".sitting-end li").Length, 2, 6);
        Assert.Equal("You're done for today", summary.Read(".sitting-end .aside"));
        Assert.Equal("Day 1 is done", (await Home()).Read("h1"));
    }

    [Fact]
    public async Task Signing_in_from_a_browser_with_a_quiz_and_a_plan_keeps_the_accounts_date_and_finished_day()
    {
        var other = App.CreateClient();
        var quiz = await other.StartQuiz(mode: "exam");
        await (await Student.FindOwner(App, quiz)).TakeExam(quiz, wrong: 20);
        using var planned = await other.Submit(Plan, ".interview-form", ("date", In(4)));
        App.Pass(TimeSpan.FromMinutes(5));
        var student = await Start(10, ("minutes", "45"));
        var email = await Browser.Register();
        await Learn(student);
        Assert.Equal("Day 1 is done", (await Home()).Read("h1"));

        using var signedIn = await other.SignIn(email);

        var home = await other.Page("/");
        Assert.Multiple(
            () => Assert.Contains("in 10 days", home.Read(".when"), StringComparison.Ordinal),
            () => Assert.Equal("Day 1 is done", home.Read("h1")));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task After_a_mock_a_day_stays_within_its_stated_minutes(bool wasStarted)
    {
        await Browser.Answer("messaging/retries-after-an-outage", ("help", "reveal"));
        if (wasStarted)
        {
            await Open();
        }

        await FailMock();

        for (var day = 0; day < 2; day++, App.Pass(1))
        {
            var home = await Home();
            Assert.Contains("45 minutes a day at most", home.Read(".when"), StringComparison.Ordinal);
            var minutes = home.Read(".day header span + span").Split(" minutes")[0].Split(' ')[^1];
            Assert.InRange(int.Parse(minutes, CultureInfo.InvariantCulture), 30, 45);
            Assert.Equal(day > 0 || !wasStarted, home.QuerySelector(".day [value^=open-StillOpen]") is not null);
        }
    }

    private async Task FailMock() =>
        await Browser.Step(await Browser.SkipTo(await Browser.StartSolo(), "estimate-1"), "end", ("text", "0"));
}
