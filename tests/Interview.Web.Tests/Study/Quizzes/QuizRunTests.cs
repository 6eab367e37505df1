using System.Globalization;
using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Practice.Choosing;
using Interview.Questions;
using Interview.Web.Library.Answering;
using Interview.Web.Study.Practice;
using Interview.Web.Study.Quizzes;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Quizzes;

/// <summary>A run handles page events at any speed. Question 2 has several correct options.</summary>
public sealed class QuizRunTests(SmallApp app) : IClassFixture<SmallApp>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_pick_for_a_question_that_was_left_meanwhile_is_dropped()
    {
        var run = await Start(QuizMode.Exam);

        var next = run.Proceed(0, revealed: false);
        var late = run.SetDraft(0, "1");
        await Task.WhenAll(next, late);

        Assert.Equal((1, "", 0), (run.Index, run.Draft, run.Answered));
    }

    [Fact]
    public async Task Practice_checks_the_selection_that_comes_with_the_form()
    {
        var run = await Start(QuizMode.Practice);
        await run.GoTo(1);
        var order = run.Item.OptionOrder;

        await run.Proceed(1, revealed: false, selection: $"{order.IndexOf(0)},{order.IndexOf(2)}");

        Assert.Equal(("0,2", 1), (run.Item.Answer!.Response, run.Item.Answer.Score));
    }

    [Theory, InlineData(""), InlineData("9"), InlineData("-1"), InlineData("0,1"), InlineData("<b>")]
    public async Task A_selection_that_is_not_one_option_costs_no_try(string selection)
    {
        var run = await Start(QuizMode.Practice);

        await run.Proceed(0, revealed: false, selection);

        Assert.Null(run.Item.Answer);
        Assert.True(run.Notice!.IsWarning);
    }

    [Fact]
    public async Task Boxes_that_are_ticked_faster_than_they_are_saved_are_all_ticked()
    {
        var run = await Start(QuizMode.Exam);
        await run.GoTo(1);

        await Task.WhenAll(run.ToggleOption(1, 0), run.ToggleOption(1, 1), run.ToggleOption(1, 2));

        Assert.Equal("0,1,2", run.Draft);
        Assert.Equal(3, run.Item.Answer!.Try);
    }

    [Fact]
    public async Task An_answer_that_finds_the_disk_full_is_saved_once_there_is_room()
    {
        await app.Query(
            "CREATE TRIGGER refusal BEFORE INSERT ON attempts BEGIN SELECT RAISE(ABORT, 'no room is left'); END");
        var run = await Start(QuizMode.Exam, new RepairClock(() => app.Query("DROP TRIGGER IF EXISTS refusal")));

        await run.SetDraft(0, "1");

        Assert.Equal((1, 1), (run.Answered, run.Item.Answer!.Try));
    }

    [Fact]
    public async Task After_a_slow_save_an_exam_s_clock_and_result_show_the_time_that_was_given_back()
    {
        var browser = app.CreateClient();
        var address = await browser.StartQuiz("first", mode: "exam");
        var id = Guid.Parse(address.Split('/')[^1]);
        (string, object) session = ("$id", id);
        var user = (string)(await app.Query("SELECT user_id FROM sessions WHERE id = $id", session))!;
        var run = await Open(Guid.Parse(user), id, new SlowSaveClock());
        var deadline = run.Session.Deadline!.Value;
        await app.Query("UPDATE sessions SET deadline = deadline + 70000, paused_seconds = 40 WHERE id = $id", session);

        await run.SetDraft(0, "1");

        Assert.Equal(deadline.AddSeconds(70), run.Session.Deadline);
        await run.Finish();
        var result = (await browser.Page($"{address}/result")).QuerySelector(".result-head")!.TextContent;
        Assert.Contains("The site was down for 40 s. You got that time back.", result, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_exam_that_ends_while_the_database_refuses_is_finished_once_it_is_back()
    {
        var run = await Start(QuizMode.Exam, new RepairClock(() => app.Query("DROP TRIGGER IF EXISTS refusal")));
        await app.Query(
            "CREATE TRIGGER refusal BEFORE UPDATE ON sessions BEGIN SELECT RAISE(ABORT, 'no room is left'); END");

        await run.Finish();

        Assert.True(run.IsFinished);
    }

    [Fact]
    public async Task While_the_database_refuses_an_answer_the_page_says_that_it_is_not_saved_yet()
    {
        await app.Query(
            "CREATE TRIGGER refusal BEFORE INSERT ON attempts BEGIN SELECT RAISE(ABORT, 'no room is left'); END");
        var run = await Start(QuizMode.Practice);
        var slowed = new TaskCompletionSource();
        run.Slowed = slowed.SetResult;
        await run.SetDraft(0, Shown(run, option: 0));

        var check = run.Proceed(0, revealed: false);
        await slowed.Task;
        var meanwhile = run.Notice;
        await app.Query("DROP TRIGGER refusal");
        await check;

        Assert.Equal(("Not saved yet. We'll keep trying.", true), (meanwhile?.Text, run.IsRevealed));
    }

    [Fact]
    public async Task A_double_click_on_check_stays_at_the_feedback()
    {
        var run = await Start(QuizMode.Practice);
        await run.SetDraft(0, Shown(run, option: 0));

        await Task.WhenAll(run.Proceed(0, revealed: false), run.Proceed(0, revealed: false));

        Assert.Equal((0, true), (run.Index, run.IsRevealed));
    }

    [Fact]
    public async Task An_emptied_answer_of_an_exam_is_cleared_and_can_be_given_again()
    {
        var run = await Start(QuizMode.Exam);
        await run.SetDraft(0, "1");

        await run.SetDraft(0, "");

        Assert.Equal((QuizNotice.Cleared, 0), (run.Notice, run.Answered));
        await run.SetDraft(0, "0");
        await run.Reload();
        Assert.Equal("0", run.Draft);
    }

    [Theory, InlineData(QuizMode.Exam, true), InlineData(QuizMode.Practice, false)]
    public async Task Only_an_exam_can_take_back_an_answer(QuizMode mode, bool isCleared)
    {
        var run = await Start(mode);
        await run.SetDraft(0, "1");
        await run.Proceed(0, revealed: false);
        await run.GoTo(0);

        await run.ClearAnswer(0);

        Assert.Equal(isCleared, run.Item.Answer is null);
    }

    [Fact]
    public async Task A_practice_answer_that_is_missing_is_asked_for()
    {
        var run = await Start(QuizMode.Practice);

        await run.Proceed(0, revealed: false);

        Assert.Equal(("Choose an answer first.", 0), (run.Notice?.Text, run.Answered));
    }

    [Theory, InlineData("replication/several", 0), InlineData("replication/overlap", 1)]
    public async Task A_miss_that_is_no_fix_ends_the_question_even_after_a_reload(string question, int option)
    {
        var (user, session) = await Practice(question);
        var run = await Open(user, session);
        await run.SetDraft(0, Shown(run, option));

        await run.Proceed(0, revealed: false);

        Assert.Equal((true, true), (run.IsRevealed, run.Item.WasMissed));
        Assert.True((await Open(user, session)).IsRevealed);
    }

    private static string Shown(QuizRun run, int option) =>
        run.Item.OptionOrder.IndexOf(option).ToString(CultureInfo.InvariantCulture);

    /// <summary>A practice session of one question, by its id.</summary>
    private async Task<(Guid User, Guid Session)> Practice(string question)
    {
        var user = await app.Services.GetRequiredService<VisitorAccounts>().Create(Cancel);
        var session = await app.Services.GetRequiredService<PracticeSessions>().Start(
            user,
            new PracticeOptions(Wish.Best, Length: 1, [], []),
            asksConfidence: false,
            new ChosenQuestion(
                app.Services.GetRequiredService<QuestionBank>().Find(question)!,
                new Subject("replication", "Replication"),
                "Because."),
            Cancel);
        return (user, session);
    }

    private async Task<QuizRun> Start(QuizMode mode, TimeProvider? time = null)
    {
        var sessions = app.Services.GetRequiredService<QuizSessions>();
        var quiz = app.Services.GetRequiredService<QuestionBank>().FindQuiz("first")!;
        var user = await app.Services.GetRequiredService<VisitorAccounts>().Create(Cancel);
        return await Open(user, await sessions.Start(user, quiz, mode, asksConfidence: false, Cancel), time);
    }

    private async Task<QuizRun> Open(Guid user, Guid session, TimeProvider? time = null)
    {
        var sessions = app.Services.GetRequiredService<QuizSessions>();
        var picker = app.Services.GetRequiredService<QuestionPicker>();
        var typed = app.Services.GetRequiredService<TypedAnswers>();
        var practice = app.Services.GetRequiredService<PracticeSessions>();
        var found = await sessions.Find(user, session, Cancel);
        return new QuizRun(sessions, typed, practice, time ?? app.Clock, user, found!)
        {
            AskNext = sofar => picker.AskNext(user, sofar),
        };
    }

    /// <summary>A clock on which 40 seconds pass between any two readings.</summary>
    private sealed class SlowSaveClock : TimeProvider
    {
        private int _readings;

        public override DateTimeOffset GetUtcNow() => TestClock.Start.AddSeconds(40 * _readings++);
    }

    /// <summary>A clock whose timers fire when the repair callback completes, regardless of their due time.</summary>
    private sealed class RepairClock(Func<Task> repair) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => TestClock.Start;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            _ = Repair();
            return base.CreateTimer(_ => { }, state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

            async Task Repair()
            {
                await repair();
                callback(state);
            }
        }
    }
}
