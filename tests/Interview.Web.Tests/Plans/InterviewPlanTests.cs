using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Practice.Planning;
using Interview.Questions;
using Interview.Web.Features.Plans;

namespace Interview.Web.Tests.Plans;

/// <summary>Plans for an interview, made from the content of this repository.</summary>
public sealed class InterviewPlanTests
{
    private static readonly QuestionBank Bank =
        QuestionBank.Load(Path.Combine(AppContext.BaseDirectory, "content"));

    private static readonly DateOnly Start = new(2026, 6, 1); // a Monday

    private readonly InterviewPlan _plan = new(Bank, new Syllabus(Bank));
    private readonly Dictionary<string, DateTimeOffset> _answers = new(StringComparer.Ordinal);
    private readonly Dictionary<string, DateTimeOffset> _ticks = new(StringComparer.Ordinal);

    [Theory]
    [InlineData(2, InterviewLevel.Mid)]
    [InlineData(7, InterviewLevel.Senior)]
    [InlineData(30, InterviewLevel.Staff)]
    [InlineData(92, InterviewLevel.Senior)]
    public void A_plan_of_two_days_to_three_months_ends_before_the_interview(int days, InterviewLevel level)
    {
        var plan = On(Start, days, level);

        Assert.Equal(Start, plan.Days[0].Date);
        Assert.All(plan.Days, day => Assert.InRange(day.Date, Start, Start.AddDays(days - 1)));
        Assert.Equal(plan.Days.Length, plan.Days.DistinctBy(day => day.Date).Count());
        Assert.All(plan.Days, day => Assert.InRange(day.Day.Minutes, 5, 75));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(14)]
    [InlineData(60)]
    public void No_day_asks_what_was_not_taught_by_then(int days)
    {
        var taught = new HashSet<string>(StringComparer.Ordinal);
        foreach (var day in On(Start, days, InterviewLevel.Senior).Days)
        {
            taught.UnionWith(day.Day.Read);
            Assert.All(day.Day.Answer, question => Assert.Contains(Bank.Find(question)!.Topic, taught));
        }
    }

    [Fact]
    public void With_little_time_a_plan_keeps_what_is_asked_most()
    {
        var (week, month) = (On(Start, 5, InterviewLevel.Senior), On(Start, 40, InterviewLevel.Senior));
        var mostAsked = Bank.Plans.MinBy(plan => plan.Days.Length)!.Days.SelectMany(day => day.Read);

        Assert.Empty(Topics(week).Except(mostAsked, StringComparer.Ordinal));
        Assert.Empty(Topics(week).Except(Topics(month), StringComparer.Ordinal));
    }

    [Fact]
    public void A_missed_day_moves_the_rest_and_the_plan_still_ends_before_the_interview()
    {
        var before = On(Start, 8, InterviewLevel.Senior);

        var after = On(Start.AddDays(1), 7, InterviewLevel.Senior);

        Assert.Equal(before.Days[0].Day.Read, after.Days[0].Day.Read);
        Assert.Equal(Start.AddDays(1), after.Next!.Date);
        Assert.Equal(Start.AddDays(7), after.End);
    }

    [Fact]
    public void What_a_day_off_held_moves_to_the_next_day()
    {
        var before = On(Start, 8, InterviewLevel.Senior);
        _ticks[DaysOff.TickOf(Start)] = At(Start);

        var after = On(Start, 8, InterviewLevel.Senior);

        Assert.Equal(before.Days[0].Day.Read, after.Days[0].Day.Read);
        Assert.Equal((Start.AddDays(1), Start.AddDays(7)), (after.Next!.Date, after.End));
    }

    [Fact]
    public void The_last_free_day_cannot_be_taken_off()
    {
        _ticks[DaysOff.TickOf(Start)] = At(Start);
        var followed = On(Start, 3, InterviewLevel.Mid).Followed;

        Assert.True(DaysOff.Of(followed, Start, Start.AddDays(3)).CanTake(Start.AddDays(1)));
        Assert.False(DaysOff.Of(followed, Start, Start.AddDays(2)).CanTake(Start.AddDays(1)));
    }

    [Fact]
    public void Every_day_has_something_to_say_aloud()
    {
        var days = On(Start, 30, InterviewLevel.Mid).Days;

        Assert.All(days, day => Assert.NotNull(day.Work.Do));
        Assert.Contains(
            days, day => day.Work.Do!.Address?.StartsWith("/questions/", StringComparison.Ordinal) == true);
    }

    [Fact]
    public void A_day_is_done_once_its_questions_are_answered_and_the_other_days_stay_as_they_were()
    {
        var before = On(Start, 14, InterviewLevel.Senior);
        foreach (var question in before.Days[0].Day.Answer)
        {
            _answers[question] = At(Start);
        }

        var (sameDay, nextDay) = (
            On(Start, 14, InterviewLevel.Senior), On(Start.AddDays(1), 13, InterviewLevel.Senior));

        Assert.True(sameDay.Days[0].IsFinished);
        Assert.Equal(2, sameDay.Next!.Number);
        Assert.Equal(
            before.Days.Select(day => string.Join(' ', day.Day.Read)),
            nextDay.Days.Select(day => string.Join(' ', day.Day.Read)));
        Assert.Equal((Start, 2), (nextDay.Days[0].Date, nextDay.Next!.Number));
    }

    [Fact]
    public void A_plan_uses_the_chosen_weekdays_unless_none_is_left()
    {
        const Weekdays weekend = Weekdays.Saturday | Weekdays.Sunday;

        var twoWeeks = On(Start, 14, InterviewLevel.Mid, weekend);
        var twoDays = On(Start, 2, InterviewLevel.Mid, weekend);

        Assert.All(twoWeeks.Days, day => Assert.True(day.Date.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday));
        Assert.Equal(2, twoDays.Days.Length);
    }

    [Fact]
    public void Each_level_has_its_own_pace_and_difficulty()
    {
        var (mid, staff) = (On(Start, 10, InterviewLevel.Mid), On(Start, 10, InterviewLevel.Staff));

        Assert.True(mid.Days[0].Day.Minutes < staff.Days[0].Day.Minutes);
        Assert.All(
            mid.Days.SelectMany(day => day.Day.Answer),
            question => Assert.InRange(Bank.Find(question)!.Level, 1, 3));
    }

    [Fact]
    public void After_the_interview_there_is_no_plan() => Assert.Null(Progress(Start, 0, InterviewLevel.Senior));

    private static IEnumerable<string> Topics(PlanProgress plan) => plan.Days.SelectMany(day => day.Day.Read);

    private static DateTimeOffset At(DateOnly date) => new(date, new TimeOnly(12, 0), TimeSpan.Zero);

    private PlanProgress On(DateOnly today, int days, InterviewLevel level, Weekdays week = Weekdays.All) =>
        Progress(today, days, level, week)!;

    private PlanProgress? Progress(DateOnly today, int days, InterviewLevel level, Weekdays week = Weekdays.All) =>
        _plan.Progress(
            new FollowedPlan(
                Guid.Empty,
                InterviewPlan.Slug,
                new StudyDates(Start, week),
                "UTC",
                _ticks,
                _answers),
            new LearnerSettings { InterviewOn = today.AddDays(days), Level = level },
            TimeZoneInfo.Utc,
            At(today));
}
