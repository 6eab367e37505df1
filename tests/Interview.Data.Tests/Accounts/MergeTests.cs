using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Interview.Practice.Planning;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Accounts;

public abstract class MergeTests(Database database)
{
    private DateOnly Today => DateOnly.FromDateTime(database.Clock.GetUtcNow().UtcDateTime);

    [Fact]
    public async Task Registering_keeps_what_the_visitor_did_where_it_is()
    {
        var visitor = await Learner.StartPractice(database);
        await visitor.Answers(0, "1");

        await database.Register(visitor.User);

        Assert.Equal(1, Assert.Single(await visitor.ListSessions()).Answered);
    }

    [Fact]
    public async Task Signing_in_adds_what_the_visitor_did_to_what_the_account_has()
    {
        var owner = await Learner.StartPractice(database);
        await owner.Answers(0, "0");
        await database.Register(owner.User);
        var visitor = await Learner.StartPractice(database);
        await visitor.Answers(0, "1");
        await visitor.Answers(1, "1");
        await database.Cards.Answer(
            visitor.User, (await visitor.GetSession()).Items[2].Question, "1", null, Learner.Cancel);

        await database.SignIn(owner.User, visitor.User);

        Assert.Equal([1, 2], (await owner.ListSessions()).Select(run => run.Answered).Order());
        Assert.Equal(4, await Answers(owner.User));
        Assert.False(await database.Visitors.Exists(visitor.User, Learner.Cancel));
    }

    [Fact]
    public async Task Of_two_drafts_of_one_form_the_later_one_stays()
    {
        var (owner, visitor) =
            ((await Learner.StartPractice(database)).User, (await Learner.StartPractice(database)).User);
        await database.Register(owner);
        await database.Drafts.Write(owner, "note", new("Earlier", 0), Learner.Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await database.Drafts.Write(visitor, "note", new("Later", 0), Learner.Cancel);

        await database.SignIn(owner, visitor);

        Assert.Equal("Later", (await database.Drafts.Find(owner, "note", Learner.Cancel)).Text);
    }

    [Fact]
    public async Task A_submitted_form_does_not_displace_an_earlier_draft()
    {
        var owner = await TestTeam.Account(database);
        var visitor = await database.Visitors.Create(Learner.Cancel);
        await database.Drafts.Write(owner, "note", new("Unsent", 0), Learner.Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        var sent = await database.Drafts.Write(visitor, "note", new("Sent", 0), Learner.Cancel);
        await database.Drafts.Clear(visitor, "note", sent!.Number, Learner.Cancel);

        await database.SignIn(owner, visitor);

        Assert.Equal("Unsent", (await database.Drafts.Find(owner, "note", Learner.Cancel)).Text);
    }

    [Fact]
    public async Task A_run_under_way_goes_on_in_the_account()
    {
        var owner = await Learner.StartPractice(database);
        await database.Register(owner.User);
        var visitor = await Learner.StartPractice(database);
        await visitor.Answers(0, "1");

        await database.SignIn(owner.User, visitor.User);

        var answer = await database.Sessions.Answer(
            new Submission(owner.User, visitor.Session, 1, 1, "1", Confidence: null), Learner.Cancel);
        answer.Succeeded();
    }

    [Fact]
    public async Task The_visitors_interview_counts_where_the_account_knows_of_none()
    {
        var (owner, visitor) = (await Learner.StartPractice(database), await Learner.StartPractice(database));
        await database.Register(owner.User);
        await database.Settings.Save(owner.User, new LearnerSettings { DailyQuestions = 30 }, Learner.Cancel);
        var interview = new LearnerSettings { InterviewOn = new DateOnly(2026, 4, 1), Level = InterviewLevel.Staff };
        await database.Settings.Save(visitor.User, interview, Learner.Cancel);

        await database.SignIn(owner.User, visitor.User);

        Assert.Equal(interview with { DailyQuestions = 30 }, await database.Settings.Get(owner.User, Learner.Cancel));
    }

    [Theory]
    [InlineData(null, 5)]
    [InlineData(30, 30)]
    public async Task The_visitors_settings_come_along_unless_the_account_has_its_own(int? own, int then)
    {
        var owner = await Learner.StartPractice(database);
        await database.Register(owner.User);
        var visitor = await database.Visitors.Create(Learner.Cancel);
        await database.Settings.Save(visitor, new LearnerSettings { DailyQuestions = 5 }, Learner.Cancel);
        if (own is { } questions)
        {
            await database.Settings.Save(
                owner.User, new LearnerSettings { DailyQuestions = questions }, Learner.Cancel);
        }

        await database.SignIn(owner.User, visitor);

        Assert.Equal(then, (await database.Settings.Get(owner.User, Learner.Cancel)).DailyQuestions);
    }

    [Theory]
    [InlineData(true, "new")]
    [InlineData(false, "old")]
    public async Task The_visitors_plan_replaces_one_that_the_account_has_stopped_and_keeps_its_calendar(
        bool isStopped, string then)
    {
        var dates = new StudyDates(new DateOnly(2026, 3, 1), Weekdays.All);
        var owner = await Learner.StartPractice(database);
        await database.Register(owner.User);
        await database.Plans.Follow(owner.User, "old", dates, null, "UTC", Learner.Cancel);
        await database.Plans.UpdateCompleted(owner.User, ["Read old", "round old"], _ => false, Learner.Cancel);
        var calendar = await database.Calendars.FindKey(owner.User, Learner.Cancel);
        if (isStopped)
        {
            await database.Plans.Stop(owner.User, Learner.Cancel);
        }

        var visitor = await database.Visitors.Create(Learner.Cancel);
        await database.Plans.Follow(visitor, "new", dates, null, "UTC", Learner.Cancel);
        await database.Plans.UpdateCompleted(visitor, ["Read new", "round new"], _ => false, Learner.Cancel);

        await database.SignIn(owner.User, visitor);

        var plan = await database.Plans.FindLatest(owner.User, Learner.Cancel);
        Assert.Equal(then, plan!.Plan);
        Assert.Equal(["Read new", "Read old", $"round {then}"], plan.Ticks.Keys.Order(StringComparer.Ordinal));
        Assert.Equal(calendar, await database.Calendars.FindKey(owner.User, Learner.Cancel));
    }

    [Fact]
    public async Task The_account_keeps_its_interviews_and_its_schedule_and_gets_the_visitors_work()
    {
        var owner = await TestTeam.Account(database);
        var visitor = await database.Visitors.Create(Learner.Cancel);
        await MakePlan(owner, minutes: 60, daysLeft: 20);
        await MakePlan(visitor, minutes: 30, daysLeft: 5);
        string[] work = [$"Read {Today:O} a/b", $"asked {Today:O} own/1", $"went {Today:O} well"];
        string[] schedule = [$"Ended {Today:O}", $"off {Today:O}", $"started {Today:O}"];
        await database.Plans.UpdateCompleted(visitor, [.. work, .. schedule], _ => false, Learner.Cancel);

        await database.SignIn(owner, visitor);

        var plan = await database.Plans.FindLatest(owner, Learner.Cancel);
        Assert.Equal(
            work.Append($"interview {Today.AddDays(20):O}").Order(StringComparer.Ordinal),
            plan!.Ticks.Keys.Order(StringComparer.Ordinal));
        Assert.Equal(Today.AddDays(20), (await database.Settings.Get(owner, Learner.Cancel)).InterviewOn);
    }

    [Fact]
    public async Task The_account_gets_the_visitors_visits_only_for_days_on_which_it_has_none()
    {
        var owner = await TestTeam.Account(database);
        var visitor = await database.Visitors.Create(Learner.Cancel);
        await MakePlan(owner, minutes: 60, daysLeft: 20);
        await MakePlan(visitor, minutes: 30, daysLeft: 5);
        var (own, earlier) = ($"visit {Today:O} 0 a/own", $"visit {Today.AddDays(-1):O} 0 a/earlier");
        string[] clashing = [$"visit {Today:O} 0 a/first", $"visit {Today:O} 1 a/second"];
        await database.Plans.UpdateCompleted(owner, [own], _ => false, Learner.Cancel);
        await database.Plans.UpdateCompleted(visitor, [earlier, .. clashing], _ => false, Learner.Cancel);

        await database.SignIn(owner, visitor);

        var plan = await database.Plans.FindLatest(owner, Learner.Cancel);
        Assert.Equal(
            [$"interview {Today.AddDays(20):O}", earlier, own], plan!.Ticks.Keys.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task An_account_whose_interview_is_over_gets_the_visitors_and_keeps_its_level()
    {
        var owner = await TestTeam.Account(database);
        var visitor = await database.Visitors.Create(Learner.Cancel);
        await MakePlan(owner, minutes: 60, daysLeft: -3, InterviewLevel.Staff);
        await MakePlan(visitor, minutes: 30, daysLeft: 5, InterviewLevel.Mid);

        await database.SignIn(owner, visitor);

        var settings = await database.Settings.Get(owner, Learner.Cancel);
        Assert.Equal((Today.AddDays(5), InterviewLevel.Staff), (settings.InterviewOn, settings.Level));
    }

    [Fact]
    public async Task The_visitors_interview_leaves_the_accounts_level_as_it_is()
    {
        var owner = await TestTeam.Account(database);
        var visitor = await database.Visitors.Create(Learner.Cancel);
        await database.Settings.Save(owner, new LearnerSettings { Level = InterviewLevel.Staff }, Learner.Cancel);
        await MakePlan(visitor, minutes: 30, daysLeft: 5, InterviewLevel.Mid);

        await database.SignIn(owner, visitor);

        Assert.Equal(InterviewLevel.Staff, (await database.Settings.Get(owner, Learner.Cancel)).Level);
    }

    [Fact]
    public async Task A_plan_that_the_visitor_made_replaces_the_accounts_default_plan()
    {
        var owner = await TestTeam.Account(database);
        var visitor = await database.Visitors.Create(Learner.Cancel);
        await MakePlan(owner, minutes: null, daysLeft: null);
        await MakePlan(visitor, minutes: 30, daysLeft: 5);

        await database.SignIn(owner, visitor);

        Assert.Equal(30, (await database.Plans.FindLatest(owner, Learner.Cancel))!.Minutes);
    }

    [Fact]
    public async Task Starting_over_ends_only_the_latest_of_two_attempts_that_were_merged()
    {
        var owner = await Learner.StartPractice(database);
        await database.Register(owner.User);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        var visitor = await Learner.StartPractice(database);
        await database.SignIn(owner.User, visitor.User);

        await database.Sessions.Start(
            owner.User, Learner.FourQuestions(database), QuizMode.Exam, asksConfidence: false, Learner.Cancel);

        Assert.NotNull((await database.Sessions.Find(owner.User, visitor.Session, Learner.Cancel))!.FinishedAt);
        Assert.Null((await owner.GetSession()).FinishedAt);
    }

    [Fact]
    public async Task Two_sign_ins_at_once_count_nothing_twice()
    {
        var owner = await Learner.StartPractice(database);
        await database.Register(owner.User);
        var visitor = await Learner.StartPractice(database);
        await visitor.Answers(0, "1");

        await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => database.SignIn(owner.User, visitor.User)));

        Assert.Equal(1, await Answers(owner.User));
        Assert.Equal(2, (await owner.ListSessions()).Count);
    }

    [Fact]
    public async Task An_answer_that_was_said_to_be_saved_while_somebody_signed_in_is_in_the_account()
    {
        var owner = await Learner.StartPractice(database);
        await database.Register(owner.User);
        var visitor = await Learner.StartPractice(database);

        var answers = Enumerable.Range(0, 4).Select(async index =>
        {
            try
            {
                return await visitor.Answers(index, "1") is RecordedAnswer;
            }
            catch (DbUpdateException)
            {
                return false; // the visitor was gone in the middle of it
            }
        }).ToList();
        await database.SignIn(owner.User, visitor.User);

        var saved = (await Task.WhenAll(answers)).Count(isSaved => isSaved);
        Assert.Equal(saved, await Answers(owner.User));
    }

    [Fact]
    public async Task Signing_in_with_another_account_moves_nothing()
    {
        var first = await Learner.StartPractice(database);
        await database.Register(first.User);
        var second = await Learner.StartPractice(database);
        await database.Register(second.User);

        await database.SignIn(second.User, first.User);

        Assert.Single(await first.ListSessions());
        Assert.Single(await second.ListSessions());
    }

    [Fact]
    public async Task Of_two_who_ask_for_an_address_at_once_one_gets_it()
    {
        var address = $"{Guid.NewGuid():n}@example.org";
        var learners = new[] { await Learner.StartPractice(database), await Learner.StartPractice(database) };

        var results = await Task.WhenAll(learners.Select(it => database.Register(it.User, address)));

        Assert.Equal("DuplicateEmail", Assert.Single(Assert.Single(results, it => !it.Succeeded).Errors).Code);
    }

    private async Task MakePlan(Guid user, int? minutes, int? daysLeft, InterviewLevel? level = null)
    {
        var dates = new StudyDates(Today.AddDays(-10), Weekdays.All);
        await database.Plans.Follow(user, FollowedPlans.CoachSlug, dates, minutes, "UTC", Learner.Cancel);
        if (daysLeft is { } days)
        {
            var date = Today.AddDays(days);
            var settings = new LearnerSettings { InterviewOn = date, Level = level };
            await database.Settings.Save(user, settings, Learner.Cancel);
            await database.Plans.SetCompleted(user, $"interview {date:O}", isDone: true, Learner.Cancel);
        }
    }

    private async Task<int> Answers(Guid user)
    {
        await using var db = database.Context();
        return await db.Attempts.CountAsync(attempt => attempt.UserId == user, Learner.Cancel);
    }
}

public sealed class MergeOnSqlite(SqliteDatabase database) : MergeTests(database), IClassFixture<SqliteDatabase>;

public sealed class MergeOnPostgreSql(PostgreSqlDatabase database)
    : MergeTests(database), IClassFixture<PostgreSqlDatabase>;
