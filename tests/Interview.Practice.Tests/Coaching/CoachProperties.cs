using FsCheck;
using FsCheck.Fluent;
using Interview.Practice.Coaching;

namespace Interview.Practice.Tests.Coaching;

/// <summary>Invariants for any date, level, and daily minutes, whichever days and items the learner skips.</summary>
[Trait("Category", "Sampled")]
public sealed class CoachProperties
{
    private const int Plans = 25;

    [Fact]
    public void No_day_takes_more_than_its_minutes() => ForAnyPlan((learner, day, morning) =>
    {
        Assert.InRange(morning.List.Minutes, 0, learner.Goal.Minutes);
        Assert.All(morning.Outlook.Days, ahead => Assert.InRange(ahead.Minutes, 0, learner.Goal.Minutes));
        Assert.InRange(morning.Countdown.GetDaysLeft(morning.List.Day) == 1 ? morning.List.Minutes : 0, 0, 45);
    });

    [Fact]
    public void Nothing_vanishes_or_jumps_during_a_day() => ForAnyPlan(evening: (learner, day, morning) =>
        Assert.Equal(Lines(morning.List), Lines(learner.On(day).List)));

    [Fact]
    public void Two_calls_give_the_same_days() => ForAnyPlan((learner, day, morning) =>
    {
        var again = learner.On(day);

        Assert.Equal(Lines(morning.List), Lines(again.List));
        Assert.Equal(morning.Outlook.Days.Take(3).Select(Lines), again.Outlook.Days.Take(3).Select(Lines));
        Assert.Equal(morning.Outlook.Omitted, again.Outlook.Omitted);
    });

    [Fact]
    public void What_was_missed_stays_until_it_is_done() => ForAnyPlan(evening: (learner, day, morning) =>
    {
        var done = learner.On(day).List.Items.Where(item => item.IsDone).SelectMany(item => item.Subjects);
        var tomorrow = learner.On(day + 1).Gaps.Select(gap => gap.Subject);

        Assert.Empty(morning.Gaps.Select(gap => gap.Subject).Except(done).Except(tomorrow));
    });

    [Fact]
    [Trait("Category", "Slow")]
    public void No_design_is_timed_before_one_was_guided()
    {
        var guided = new HashSet<Learner>();
        ForAnyPlan(evening: (learner, day, morning) =>
        {
            Assert.True(morning.List[Activity.TimedDesign] is null || guided.Contains(learner));
            if (learner.On(day).List[Activity.GuidedDesign] is { IsDone: true })
            {
                guided.Add(learner);
            }
        });
    }

    [Theory]
    [InlineData(3, 45)]
    [InlineData(7, 90)]
    [InlineData(12, 120)]
    [InlineData(21, 45)]
    public void In_the_last_three_days_every_miss_comes_once_more_and_nothing_stays_open(int days, int minutes)
    {
        var learner = new Learner(Learner.For(days, minutes: minutes));
        var lists = Enumerable.Range(1, days).Select(day => learner.Study(day).List).ToList();
        var missed = learner.Answers.Where(answer => !answer.IsRight && answer.Day < lists[^1].Day);
        var reviewed = lists.TakeLast(3).SelectMany(list => list[Activity.Reviews]?.Subjects ?? []);

        Assert.Empty(missed.Select(answer => answer.Question).Except(reviewed));
        Assert.Empty(learner.On(days).Gaps);
    }

    private static string[] Lines(DayList list) =>
        [.. list.Items.Select(item => $"{item.Key} {item.Minutes} {string.Join(' ', item.Subjects)}")];

    /// <summary>Checks each day of random plans, before and after the learner completes part of it.</summary>
    private static void ForAnyPlan(
        Action<Learner, int, CoachedDay>? morning = null, Action<Learner, int, CoachedDay>? evening = null) =>
        Prop.ForAll(Gen.Choose(0, int.MaxValue - 1).ToArbitrary(), seed =>
        {
            var chance = new Random(seed);
            var days = chance.Next(0, 46);
            var goal = Learner.For(days == 0 ? null : days, chance.Next(2, 5), Goal.MinutesOffered[chance.Next(3)]);
            var off = (DayOfWeek)chance.Next(14);
            var learner = new Learner(goal with { IsOff = date => date.DayOfWeek == off })
            {
                Syllabus = chance.Next(2) == 0 ? SavedSyllabus.WithCore : SavedSyllabus.Syllabus,
            };
            foreach (var day in Enumerable.Range(1, days == 0 ? 25 : days).Where(_ => chance.Next(4) > 0))
            {
                var list = learner.On(day);
                if (chance.Next(4) == 0 || day >= days - 1)
                {
                    morning?.Invoke(learner, day, list);
                }

                list.List.Left.Where(_ => chance.Next(5) > 0).ToList().ForEach(item => learner.Do(day, item));
                evening?.Invoke(learner, day, list);
            }
        }).Check(
            Config.QuickThrowOnFailure.WithMaxTest(Sweep.Count(Plans)).WithReplay(29, 31).WithQuietOnSuccess(true));
}
