using Interview.Data;
using Interview.Data.Plans;
using Interview.Mocks.Designs;
using Interview.Practice.Planning;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

public sealed class TodayTests(AppWithClock app) : PlanTest(app)
{
    [Fact]
    public async Task The_frame_leads_through_a_first_day_and_nothing_vanishes_on_the_way()
    {
        var student = await Start(10, ("round", "Design"), ("minutes", "120"));
        var morning = await List();
        Assert.Equal("now: Your topics", morning[0]);
        var second = await Browser.Page(await DoStep(student, await StudyUntil(student, "/explain/")));
        Assert.Matches("^[1-6] min left$", second.Read(".day-frame span.aside"));
        Assert.Null(second.QuerySelector("nav[aria-label=Main]"));
        Assert.Matches("^[1-6] more minutes?$", (await Home()).Read("h1"));

        var page = await Learn(student);

        Assert.Equivalent(morning.Select(Title), (await List()).Select(Title), strict: true);
        Assert.Equal("/", await Next(page));
        Assert.Equal("Day 1 is done", (await Home()).Read("h1"));

        static string Title(string line) => line.Split(": ", 2)[1];
    }

    [Theory, InlineData("skip"), InlineData("exclude")]
    public async Task A_topic_can_be_set_aside_on_its_guide_and_restored_on_the_plan(string change)
    {
        await Start(10);
        var first = (await Home()).Read(".day ol b");
        var topic = Bank.Topics.Single(topic => topic.Title == first).Slug;

        await Send($"/guides/{topic}", ".topic-choices", ("change", change));
        Assert.NotEqual(first, (await Home()).Read(".day ol b"), StringComparer.Ordinal);

        await Send(Plan, "#set-aside form", ("change", change == "skip" ? "unskip" : "include"));
        Assert.Equal(topic, GetTopic(await Open()));
    }

    [Theory, InlineData("skip"), InlineData("exclude")]
    public async Task Setting_the_open_topic_aside_leads_on_to_the_next(string change)
    {
        await Start(10);
        var topic = GetTopic(await Open());

        await Send($"/guides/{topic}", ".topic-choices", ("change", change));

        Assert.NotEqual(topic, GetTopic(await Open()), StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_topic_that_was_right_is_back_after_two_days_and_not_before()
    {
        var student = await Start(10);
        var first = await StudyUntil(student, "/explain/");
        await DoStep(student, first);
        var title = Bank.FindTopic(GetTopic(first))!.Title;

        App.Pass(1);
        Assert.DoesNotContain(title, (await Home()).Read(".day ol"), StringComparison.Ordinal);

        App.Pass(1);
        Assert.Equal("It's back today", (await Home()).Read(".day ol small"));
        var question = await Open();
        Assert.Equal(GetTopic(first), Bank.FindAt(question).Topic);
    }

    [Fact]
    public async Task A_guided_design_is_done_with_its_last_stage_and_a_timed_one_adds_to_the_next_day()
    {
        var student = await Start(4, ("round", "Design"));
        await SkipRoundTopics(student);
        await Next(await Open("ReadDesign"));
        App.Pass(1);
        for (var stage = 0; stage < 5; stage++)
        {
            var said = await Say(await Open("GuidedDesign"), "0");
            Assert.Matches(@"^You made 1 of \d points$", Text(said.QuerySelector(".verdict")));
        }

        Assert.Contains("done: Design a news feed", await List());
        App.Pass(1);
        await Browser.Step(await Browser.StartSolo("chat", "drills"), "end");
        Assert.Contains("now: Mock interview: a chat app", await List()); // drills alone don't complete it
        var room = await Open();
        await Browser.SkipTo(room, "design-1");
        await Browser.Draw(room, "Client -> Server -> MySQL");
        await Browser.Step(room, "answer", (DrawingFields.Prefix + DrawingFields.Answer, "conversation"));
        Assert.Equal(room, await Open());
        await Browser.Step(room, "end");

        Assert.Contains("done: Mock interview: a chat app", await List());
        App.Pass(1);
        Assert.Contains("now: Design: a chat app", await List());
        await Say(await Open("StillOpen:mocks/chat-high-level-design"));
        Assert.Contains("done: Design: a chat app", await List());
    }

    [Fact]
    public async Task A_day_can_be_ended_and_taken_up_again_where_it_was_left()
    {
        var student = await Start(10, ("round", "Design"));
        var step = await DoStep(student, await Open());
        var whole = await List();

        Assert.Equal("Day 1 is done", (await EndDay()).Read("h1"));
        Assert.Equal("Today Done", (await Browser.Page(Plan)).Read(".interview-days .line b"));
        await Send("/", "form:has([value=keep-going])");

        Assert.Equal(whole, await List());
        Assert.Equal(step, await Open());
    }

    [Fact]
    public async Task After_missed_days_there_is_no_blame_and_a_link_to_what_dropped_out()
    {
        var student = await Start(10);
        await Learn(student);

        App.Pass(4);

        Assert.Matches(
            @"^Good to see you\. 6 days left, and we've adjusted your plan\. Your plan$",
            Text((await Home()).QuerySelector(".when")));
        Assert.NotEmpty((await Browser.Page(Plan)).QuerySelectorAll("#omitted a"));
    }

    [Fact]
    public async Task An_exam_shows_one_number_the_goal_and_what_it_adds_to_the_plan_with_undo()
    {
        var student = await Start(10);
        var exam = await Send("/quiz/exam", "form.ways");
        await student.TakeExam(exam, wrong: 8);

        var result = await Browser.Page($"{exam}/result");

        Assert.Matches("^2[23] of 30$", Text(result.QuerySelector("h1")));
        Assert.Matches(@"goal(, reached)?: 2\d$", Text(result.QuerySelector(".score-goal:contains('Senior')")));
        Assert.Equal("You missed it earlier", (await Home()).Read(".day ol small"));
        const string Form = ".quiz-next form";
        var topics = Text(result.QuerySelector(".quiz-next p"));

        await Send($"{exam}/result", Form, ("change", "close"));
        Assert.Matches("no longer come first", (await Browser.Page($"{exam}/result")).Read(".quiz-next p"));
        Assert.Equal("New to you", (await Home()).Read(".day ol small"));
        await Send($"{exam}/result", Form, ("change", "open"));
        Assert.Equal(topics, Text((await Browser.Page($"{exam}/result")).QuerySelector(".quiz-next p")));
    }

    [Theory]
    [InlineData("", "90", "from tomorrow on, within a year")]
    [InlineData("soon", "90", "from tomorrow on, within a year")]
    [InlineData("2020-01-01", "90", "from tomorrow on, within a year")]
    [InlineData("9999-12-31", "90", "from tomorrow on, within a year")]
    [InlineData(null, "5", "45, 90, or 120 minutes")]
    [InlineData(null, "1e9", "45, 90, or 120 minutes")]
    public async Task A_date_or_minutes_that_cannot_be_used_make_no_plan_and_get_a_sentence(
        string? date, string minutes, string allowed)
    {
        var plans = await App.Count("study_plans");

        using var response = await Browser.Submit(
            Plan, ".interview-form", ("date", date ?? In(9)), ("minutes", minutes));

        Assert.Matches(allowed, (await response.Page()).Read("main [role=alert]"));
        Assert.Equal(plans, await App.Count("study_plans"));
    }

    [Fact]
    public async Task The_nearest_of_several_interviews_leads()
    {
        await Start(20);

        await Send(Plan, "form:has([value=dates])", ("date", In(3)));

        Assert.StartsWith("Interview in 3 days", Text((await Home()).QuerySelector(".when")), StringComparison.Ordinal);
        App.Pass(4);
        Assert.Matches("^Interview in 16 days", Text((await Home()).QuerySelector(".when")));
    }

    [Fact]
    public async Task A_day_off_has_no_list_and_the_calendar_has_the_other_days()
    {
        await Start(5);

        await Send(Plan, ".interview-days", ("date", In(0)));

        Assert.Equal("You have today off", Text((await Home()).QuerySelector("h1")));
        var calendar = (await Browser.Page(Plan)).QuerySelector("a[download]")!.GetAttribute("href")!;
        var text = await Browser.GetStringAsync(new Uri(calendar), TestContext.Current.CancellationToken);
        Assert.Equal(4, text.Split("BEGIN:VEVENT").Length - 1);
        await Send(Plan, "#days-back", ("date", In(0)));
        Assert.NotEmpty(await List());
    }

    [Fact]
    public async Task A_plan_of_format_2_goes_on_with_the_topics_that_were_ticked()
    {
        var student = await Start(10);
        var plans = App.Services.GetRequiredService<FollowedPlans>();
        var cancel = TestContext.Current.CancellationToken;
        await plans.Follow(student.User, "interview", new StudyDates(App.Today, Weekdays.All), null, "UTC", cancel);
        await plans.SetCompleted(student.User, "topic technique/answer-shape", isDone: true, cancel);
        await App.Query("DELETE FROM applied_upgrades WHERE step = 8");
        await App.Services.PrepareInterviewDatabase(cancel);
        App.Pass(1);

        var plan = await Browser.Page(Plan);

        Assert.Equal("Today, day 2 of 10", Text((await Home()).QuerySelector(".day header span")));
        Assert.Null(plan.QuerySelector(".interview-days a[href$=answer-shape]"));
    }

    [Fact]
    public async Task Without_a_date_a_learner_who_comes_back_gets_a_short_list_and_is_asked_for_one()
    {
        await Browser.Answer("messaging/retries-after-an-outage", ("answer", "0"));

        var home = await Home();

        Assert.Equal("When is your interview?", Text(home.QuerySelector("main aside label")));
        Assert.Matches("^(3[89]|4[0-5]) minutes$", Text(home.QuerySelector(".day header span + span")));
        Assert.Matches("^/(explain|questions)/", await Open());
    }

    [Fact]
    public async Task Practice_takes_its_new_questions_from_todays_topics()
    {
        var student = await Start(10);
        var listed = (await Browser.Page(Plan)).QuerySelectorAll("#day-1 a")
            .Select(link => link.GetAttribute("href")!["/guides/".Length..]);

        var session = await student.GetSession(await Send("/practice", "form:has([value=start-practice])"));

        Assert.Empty(session.Items.Select(item => item.Question.Topic).Except(listed));
    }

    [Fact]
    public void The_300_questions_that_plans_ask_first_have_hints_and_none_is_background()
    {
        // A topic's second and third question are asked after one miss in three.
        var asked = (
            from level in new[] { 2, 3, 4 }
            from topic in App.Services.GetRequiredService<BankSyllabus>().WithOwnQuestions([]).Topics.Index()
            from question in topic.Item.QuestionsFor(level).Take(3).Index()
            orderby (topic.Index + 1) * (question.Index == 0 ? 1 : 3)
            select Bank.Find(question.Item.Id)!).Distinct().ToList();

        Assert.All(asked.Take(300).Select(question => question.Id), id => Assert.Equal(2, Bank.Find(id)!.Hints.Length));
        Assert.DoesNotContain(asked, question => question.IsBackground);
    }

    [Fact]
    public async Task Mocks_and_coding_suggest_what_is_on_todays_list()
    {
        await SkipRoundTopics(await Start(10));

        var exercise = (await Browser.Page("/code")).QuerySelector(".code-onward a")!;

        Assert.Equal(await Open("Code"), exercise.GetAttribute("href"));
        Assert.NotNull((await Browser.Page("/mock")).QuerySelector("form [value=open-ReadDesign]"));
    }

    [Fact]
    public async Task An_empty_progress_page_leads_to_the_quiz()
    {
        await Start(10);

        var button = (await Browser.Page("/progress")).QuerySelector(".headline a.button")!;
        Assert.Equal("/quiz/distributed-systems-30", button.GetAttribute("href"));
    }
}
