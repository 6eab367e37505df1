using Interview.Web.Study.Today;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Library.Questions;
using Interview.Web.Tests.Study.Explain;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

/// <summary>A visit asks first, and nothing is checked off that the learner didn't do.</summary>
public sealed class VisitTests(AppWithClock app) : PlanTest(app)
{
    [Fact]
    public async Task The_day_starts_with_the_quizs_misses_and_asks_before_it_teaches()
    {
        var student = await Start(10);
        var quiz = await student.GetSession(await TakeQuiz(wrong: 4));
        var missed = quiz.Items.Take(4).Select(item => item.Question.Topic)
            .Except(quiz.Items.Skip(4).Select(item => item.Question.Topic), StringComparer.Ordinal).ToList();
        student.Misses = _ => false;
        Assert.Equal("You missed it earlier", (await Home()).Read(".day ol small"));

        var steps = new List<string>();
        for (var url = await Open(); steps.Count <= missed.Count; url = await DoStep(student, url))
        {
            steps.AddRange(url == Summary ? [] : [url]);
        }

        Assert.NotEmpty(missed);
        Assert.Equivalent(missed, steps.SkipLast(1).Select(GetTopic), strict: true);
        Assert.All(steps, url => Assert.Matches("^/(explain|questions)/", url));
    }

    [Fact]
    public async Task Teach_me_first_leaves_the_situation_for_another_day()
    {
        var student = await Start(10, ("minutes", "45"));
        student.Misses = _ => false;
        var situation = await StudyUntil(student, "/explain/");
        var topic = GetTopic(situation);
        var script = await Browser.FindScript(situation, Bank.FindSituations(topic)!);

        var lesson = await Send(situation, "#next-step", ("teach", ""));

        Assert.Equal($"/guides/{topic}/read", lesson);
        Assert.Equal("0 solid, 0 started", await ReadHeadline());
        var question = await StudyUntil(student, "/questions/");
        Assert.Equal(topic, GetTopic(question));
        await DoStep(student, question);
        App.Pass(2);
        Assert.Equal(situation, await Open());
        Assert.Equal(script.Id, (await Browser.FindScript(situation, Bank.FindSituations(topic)!)).Id);
        Assert.Equal("Think out loud.", (await Browser.Page(situation)).Read(".think"));
    }

    [Fact]
    public async Task Next_without_an_answer_stays_on_a_situation_and_on_a_question()
    {
        var student = await Start(10);
        var situation = await StudyUntil(student, "/explain/");
        await AssertStays(student, situation, () => Next(situation));

        var question = await OpenQuestion(student);

        await AssertStays(student, question, () => Next(question));
    }

    [Fact]
    public async Task A_second_press_or_a_stale_tab_leads_to_the_open_step_and_checks_nothing_off()
    {
        var student = await Start(10);
        var situation = await StudyUntil(student, "/explain/");
        var lesson = await Send(situation, "#next-step", ("teach", ""));

        await AssertStays(student, lesson, () => PressAgain(situation, "next", ("teach", "")));
        await AssertStays(student, lesson, () => PressAgain(situation, "next"));
        await AssertStays(student, lesson, () => PressAgain("/", "open-Topics"));
        await AssertStays(student, lesson, () => PressAgain(Summary, "open-next"));
        var next = await Next(lesson);
        await AssertStays(student, next, () => PressAgain(lesson, "next"));
    }

    [Fact]
    public async Task A_tab_from_yesterday_checks_nothing_off()
    {
        var student = await Start(10);
        var lesson = await Send(await StudyUntil(student, "/explain/"), "#next-step", ("teach", ""));
        App.Pass(1);

        Assert.Equal("/", await PressAgain(lesson, "next"));

        Assert.Empty((await Browser.Page($"/guides/{GetTopic(lesson)}")).QuerySelectorAll(".topic-steps [data-done]"));
        Assert.Equal("90 minutes", (await Home()).Read(".day header span + span"));
    }

    [Fact]
    public async Task A_reload_keeps_the_answer_and_its_way_forward()
    {
        var url = await OpenQuestion(await Start(10));
        var answered = await Browser.AnswerAt(url, Bank.FindAt(url), isRight: false);

        var reloaded = await Browser.Page(url);

        Assert.NotNull(reloaded.ReadVerdict());
        Assert.Equal(answered.Read(".question-actions .primary"), reloaded.Read(".question-actions .primary"));
        Assert.Equal("next-step", reloaded.QuerySelector(".question-actions .primary")!.GetAttribute("form"));
        Assert.Equal(url, await Open());
    }

    [Fact]
    public async Task A_second_try_is_asked_afresh_and_is_not_scored()
    {
        var student = await Start(10);
        student.Misses = _ => false;
        var missed = await OpenQuestion(student);
        await Browser.AnswerAt(missed, Bank.FindAt(missed), isRight: false);
        await Next(missed);
        var again = await StudyUntil(student, "since=");
        var before = (await Browser.Page("/progress")).Read("main");
        Assert.Equal(Bank.FindAt(missed).Id, Bank.FindAt(again).Id);
        Assert.Null((await Browser.Page(again)).ReadVerdict());
        Assert.StartsWith(again.Split('?')[0], await Next(again), StringComparison.Ordinal);

        await Browser.AnswerAt(again, Bank.FindAt(again), isRight: true);

        Assert.Equal(before, (await Browser.Page("/progress")).Read("main"));
        var summary = await Browser.Page(await Next(again));
        Assert.Equal("Shaky", summary.Read(".sitting-end li .standing"));
        Assert.Equal("Back tomorrow", summary.Read(".sitting-end li small"));
    }

    [Fact]
    public async Task A_deleted_own_question_does_not_block_the_day()
    {
        var student = await Start(10);
        var url = Assert.Single(await Browser.Imports("1. What is a quorum?\nA. A majority\nB. A lock\nAnswer: A\n"));
        await Browser.Answer(url["/questions/".Length..], ("help", "reveal"));
        App.Pass(1);
        Assert.Equal(url, await Open());

        using var deleted = await Browser.Submit(url, "#delete");

        Assert.DoesNotContain("own/", (await Home()).Read(".day"), StringComparison.Ordinal);
        var next = await Open();
        Assert.NotEqual(url, next, StringComparer.Ordinal);
        await DoStep(student, next);
    }

    /// <summary>Takes the first topic's lesson, and returns the question that follows it.</summary>
    private async Task<string> OpenQuestion(Student student)
    {
        await Send(await StudyUntil(student, "/explain/"), "#next-step", ("teach", ""));
        return await StudyUntil(student, "/questions/");
    }

    private async Task<string> ReadHeadline() => (await Browser.Page("/progress")).Read(".standings");

    private async Task<string> PressAgain(string page, string form, params (string Name, string Value)[] fields)
    {
        using var response = await Browser.SubmitEarlierForm(page, form, fields);
        return response.Target()!;
    }

    private async Task AssertStays(Student student, string url, Func<Task<string>> press)
    {
        var before = await LoadWork(student);
        Assert.Equal(url, await press());
        Assert.Equal(before, await LoadWork(student));
    }

    private async Task<object[]> LoadWork(Student student)
    {
        var day = await App.Services.GetRequiredService<DayReader>()
            .Load(student.User, TestContext.Current.CancellationToken);
        return [.. day!.Coached.Visits.All, .. day.History.Deeds];
    }
}
