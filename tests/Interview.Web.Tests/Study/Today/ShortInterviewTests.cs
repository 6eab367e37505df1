using System.Globalization;
using System.Net;
using AngleSharp.Html.Dom;
using Interview.Data.Drafts;
using Interview.Data.Mocks;
using Interview.Data.Sessions;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Mocks.Solo;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Web.Study.Speaking;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

public sealed class ShortInterviewTests(AppWithClock app) : PlanTest(app)
{
    private const string Topic = "replication/quorum";
    private const string Url = $"/speak/guide/{Topic}";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private QuestionBank Bank => Get<QuestionBank>();

    private Guide Guide => Bank.Guides.Single(guide => guide.Topic == Topic);

    [Fact]
    public async Task A_short_question_that_was_revised_since_is_shown_as_it_was_asked()
    {
        var user = (await Start(10)).User;
        var current = Bank.Find("replication/quorum-two-down")!;
        var old = Bank.Restore(current.Id, current.Source.Replace("A key", "An old key", StringComparison.Ordinal));
        await Get<PracticeCards>().Answer(user, old, "1", confidence: null, Cancel);
        var answer = new ShortInterviewAnswer(ShortInterviewStep.Check, old.ContentHash, "1", IsMissed: true);

        await Get<ShortInterviews>().TrySave(user, new(Topic, 0) { Answers = [answer], FinishedOn = App.Today });

        Assert.Contains("An old key", Text((await Browser.Page(Url)).Body), StringComparison.Ordinal);
    }

    [Theory, InlineData(true, "Correct"), InlineData(false, "Mistake")]
    public async Task The_result_goes_to_the_plan_and_is_not_a_mock_round(bool isCorrect, string result)
    {
        var student = await Start(10);

        var page = await Browser.CompleteInterview(Url, Bank, isCorrect);

        Assert.Equal(
            "Checked by us, By your own account", string.Join(", ", page.QuerySelectorAll("#summary h3").Select(Text)));
        Assert.Equal(3, page.QuerySelectorAll("#summary dd").Count(cell => Text(cell) == result));
        var actions = (await Get<DayReader>().Load(student.User, Cancel))!.Log.ListActivities().ToList();
        Assert.Contains(new StudyAction(App.Today, StudyActionKind.Interviewed, Topic), actions);
        Assert.Equal(!isCorrect, actions.Contains(new StudyAction(App.Today, StudyActionKind.MissedInterview, Topic)));
        Assert.Empty(await Get<MockSummaries>().ListForUser(student.User, Cancel));
        Assert.NotEqual("/", await Send(Url, ".primary[formaction='/today/open']"), StringComparer.Ordinal);
    }

    [Fact]
    [Trait("Category", "Sampled")]
    public async Task A_visitor_without_a_plan_can_finish_a_topic_of_every_module()
    {
        foreach (var guide in Sweep.Sample(Bank.Guides.DistinctBy(item => Bank.FindTopic(item.Topic)!.Module)))
        {
            var page = await Browser.CompleteInterview($"/speak/guide/{guide.Topic}", Bank, isCorrect: true);

            Assert.True(page.QuerySelector("#summary [data-missed], [formaction='/today/open']") is null, guide.Topic);
            Assert.Equal(guide.IsLong ? 3 : 0, page.QuerySelectorAll("#levels dt").Length);
        }
    }

    [Fact]
    public async Task Every_part_is_one_that_the_guide_names()
    {
        var user = (await Start(10)).User;

        await Browser.CompleteInterview(Url, Bank, isCorrect: true);

        var saved = Assert.Single(await Get<ShortInterviews>().ListForUser(user, Cancel));
        var named = Guide.Interview!;
        Assert.Equal(named.Opening, saved.Find(ShortInterviewStep.Opening)!.Subject);
        Assert.Contains(
            named.Checks, id => Bank.Find(id)!.ContentHash == saved.Find(ShortInterviewStep.Check)!.Subject);
        Assert.Contains(Get<DrillPicker>().Find(saved.Curveball!)!.Title, named.Drills);
    }

    [Theory]
    [InlineData("transactions/outbox", "Short question, Opening question, Follow-up")]
    [InlineData("streams/cqrs", "Opening question")]
    [InlineData("replication/quorum-limits", "Short question, Opening question")]
    public async Task It_ends_sooner_where_no_other_part_fits(string topic, string parts)
    {
        var page = await Browser.CompleteInterview($"/speak/guide/{topic}", Bank, isCorrect: true);

        Assert.Equal(parts, string.Join(", ", page.QuerySelectorAll("#summary dt").Select(Text)));
    }

    [Fact]
    public async Task The_clock_runs_across_steps_and_the_summary_says_how_long_it_took()
    {
        await Browser.CompleteInterview(Url, Bank, isCorrect: true, until: "FollowUp");
        App.Pass(TimeSpan.FromMinutes(4));
        var rating = await Browser.CompleteInterview(Url, Bank, isCorrect: true, until: "FollowUpRating");
        App.Pass(TimeSpan.FromMinutes(8));
        var overtime = await Browser.Page(Url);

        var summary = await Browser.CompleteInterview(Url, Bank, isCorrect: true);

        // The app's clock also runs while the test does.
        Assert.InRange(ReadClock(rating), 300, 360);
        Assert.InRange(ReadClock(overtime), -180, -120);
        Assert.Matches("^You took 1[23] minutes", Text(summary.QuerySelector("#summary .took")));
        Assert.Null(summary.QuerySelector("round-clock"));
    }

    [Fact]
    public async Task A_break_does_not_count_and_leaves_the_total_unknown()
    {
        await Browser.CompleteInterview(Url, Bank, isCorrect: true, until: "FollowUp");
        App.Pass(TimeSpan.FromMinutes(30));

        var resumed = await Browser.Page(Url);
        var summary = await Browser.CompleteInterview(Url, Bank, isCorrect: true);

        Assert.InRange(ReadClock(resumed), 540, 600);
        Assert.Null(summary.QuerySelector("#summary .took"));
    }

    [Fact]
    public async Task An_earlier_interview_can_be_read_again()
    {
        var first = await Browser.CompleteInterview(Url, Bank, isCorrect: false);
        App.Pass(days: 1);

        var next = await Browser.Page(Url);
        var earlier = await Browser.Page(Assert.Single(next.QuerySelectorAll(".others a")).GetAttribute("href")!);

        Assert.Equal("Opening", next.GetStep());
        Assert.Equal(first.QuerySelectorAll(".bubble").Select(Text), earlier.QuerySelectorAll(".bubble").Select(Text));
    }

    [Fact]
    public async Task An_answer_stays_with_its_question_after_the_guide_has_changed()
    {
        var user = (await Start(10)).User;
        var answer = new ShortInterviewAnswer(
            ShortInterviewStep.FollowUp, "A question that's gone?", "My words.", false);
        await Get<ShortInterviews>().TrySave(user, new(Topic, 0) { Answers = [answer], FinishedOn = App.Today });

        var page = await Browser.Page(Url);

        Assert.Matches("A question that's gone\\?\\s*You: My words", page.QuerySelector("article")!.TextContent);
    }

    [Fact]
    public async Task A_return_asks_new_questions_even_after_drafts_expire()
    {
        var first = await Browser.CompleteInterview(Url, Bank, isCorrect: false);
        App.Pass(days: 31);
        await Get<FormDrafts>().DeleteExpired(Cancel);

        var second = await Browser.CompleteInterview(Url, Bank, isCorrect: true);

        string[] parts = [".answer-panel .why", "#follow-up", "#curveball"];
        Assert.DoesNotContain(parts, part => Text(first.QuerySelector(part)) == Text(second.QuerySelector(part)));
    }

    [Theory, InlineData("Opening", "#reply"), InlineData("Check", "form.question"), InlineData("Fix", "#reply")]
    public async Task A_stale_tab_changes_nothing(string step, string form)
    {
        await Start(10);
        var stale = await Browser.CompleteInterview(Url, Bank, isCorrect: false, step);
        var before = await Browser.CompleteInterview(Url, Bank, isCorrect: false);
        var fields = stale.QuerySelectorAll($"{form} [type=hidden]").OfType<IHtmlInputElement>();

        using var response = await Browser.Post(Url, [.. fields.Select(field => (field.Name!, field.Value))]);

        Assert.Equal(HttpStatusCode.Redirect, response.StatusCode);
        Assert.Equal(Text(before.QuerySelector("#summary")), Text((await Browser.Page(Url)).QuerySelector("#summary")));
    }

    [Fact]
    public async Task No_topic_uses_a_drill_of_a_planned_or_running_mock()
    {
        var student = await Start(10);
        var day = (await Get<DayReader>().Load(student.User, Cancel))!;
        var picker = Get<DrillPicker>();
        var running = (await picker.Pick(Guide, day, []))!.Mock.Slug;
        await Get<MockSessions>().Create(student.User, running, InterviewLevel.Senior, 45, partner: null, Cancel);
        var planned = day.Days.SelectMany(list => list.Items)
            .Where(item => item.Activity is Activity.GuidedDesign or Activity.TimedDesign)
            .Select(item => item.Subjects[0])
            .ToList();

        Assert.NotEmpty(planned);
        foreach (var guide in Bank.Guides)
        {
            var picked = await picker.Pick(guide, day, []);
            Assert.DoesNotContain(planned.Append(running), mock => mock == picked?.Mock.Slug);
        }
    }

    [Fact]
    public async Task A_later_mock_treats_the_drill_as_a_repeat()
    {
        var user = (await Start(10)).User;
        await Browser.CompleteInterview(Url, Bank, isCorrect: true);
        var seen = Assert.Single(await Get<ShortInterviews>().ListForUser(user, Cancel)).Curveball!;

        var id = await Get<MockSessions>().Create(user, seen.Mock, InterviewLevel.Senior, 45, partner: null, Cancel);

        var round = Round.Of(Bank, (await Get<MockSessions>().Find(user, id, Cancel))!)!;
        var repeats = SoloPlan.Create(round, SoloMode.Drills).Steps.Where(step => step.TimesSeen > 0);
        Assert.Equal([Get<DrillPicker>().Find(seen)!.Index], repeats.Select(step => step.Index).Distinct());
    }

    [Fact]
    public async Task Signing_in_keeps_a_finished_interview_and_continues_the_visitors()
    {
        var email = await Browser.Register();
        await Browser.CompleteInterview(Url, Bank, isCorrect: true);
        App.Pass(days: 1);
        using var visitor = App.CreateClient();
        var before = await visitor.CompleteInterview(Url, Bank, isCorrect: false, until: "FollowUpRating");

        using var signedIn = await visitor.SignIn(email);

        var download = await visitor.GetStringAsync(new Uri("/account/data.json", UriKind.Relative), Cancel);
        Assert.Equal(2, download.AsSpan().Count("FollowUp\\"));
        var after = await visitor.Page(Url);
        Assert.Equal("FollowUpRating", after.GetStep());
        Assert.Equal(Text(before.QuerySelector("#follow-up")), Text(after.QuerySelector("#follow-up")));
    }

    private static int ReadClock(IHtmlDocument page) =>
        int.Parse(page.QuerySelector("round-clock")!.GetAttribute("seconds")!, CultureInfo.InvariantCulture);

    private T Get<T>()
        where T : notnull => App.Services.GetRequiredService<T>();
}
