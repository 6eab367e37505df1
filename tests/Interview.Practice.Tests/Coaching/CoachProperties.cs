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
        var isLastDay = morning.Countdown.GetDaysLeft(morning.List.Day) == 1;
        var isBehind = (morning.List[Activity.Exam] ?? morning.List[Activity.TimedDesign]) is not null
            || morning.Progress.Unvisited.Any(topic => topic.IsEssential);
        Assert.InRange(isLastDay && !isBehind ? morning.List.Minutes : 0, 0, 45);
    });

    [Fact]
    public void Nothing_vanishes_or_jumps_during_a_day() => ForAnyPlan(evening: (learner, day, morning) =>
        Assert.Equal(Lines(morning.List.WithTopics(null)), Lines(learner.On(day).List.WithTopics(null))));

    /// <summary>The last visit can begin with 3 minutes left and take 5.5. Up to three second tries follow.</summary>
    [Fact]
    public void The_visits_fit_their_minutes_and_a_topic_gets_one_a_day() => ForAnyPlan(evening: (learner, day, _) =>
    {
        var evening = learner.On(day);

        Assert.InRange(evening.List.Minutes, 0, learner.Goal.Minutes + 2.5 + 1.5);
        Assert.Distinct(evening.Visits.All.Select(visit => (visit.Subject, visit.Reason == VisitReason.SecondTry)));
    });

    [Fact]
    public void Two_calls_give_the_same_days() => ForAnyPlan((learner, day, morning) =>
    {
        var again = learner.On(day);

        Assert.Equal(Lines(morning.List), Lines(again.List));
        Assert.Equal(morning.Outlook.Days.Take(3).Select(Lines), again.Outlook.Days.Take(3).Select(Lines));
        Assert.Equal(morning.Outlook.Omitted, again.Outlook.Omitted);
    });

    [Fact]
    public void What_an_interview_found_stays_until_it_is_done() => ForAnyPlan(evening: (learner, day, morning) =>
    {
        var done = learner.On(day).List.Items.Where(item => item.IsDone).SelectMany(item => item.Subjects);
        var tomorrow = learner.On(day + 1).Gaps.Select(gap => gap.Subject);

        Assert.Empty(morning.Gaps.Select(gap => gap.Subject).Except(done).Except(tomorrow));
    });

    [Fact]
    [Trait("Category", "Slow")]
    public void Before_the_last_three_days_no_design_is_timed_until_one_was_guided()
    {
        var guided = new HashSet<Learner>();
        ForAnyPlan(evening: (learner, day, morning) =>
        {
            var isLate = morning.Countdown.GetDaysLeft(morning.List.Day) <= 3;
            Assert.True(morning.List[Activity.TimedDesign] is null || isLate || guided.Contains(learner));
            if (learner.On(day).List[Activity.GuidedDesign] is { IsDone: true })
            {
                guided.Add(learner);
            }
        });
    }

    [Fact]
    public void A_question_is_asked_again_only_if_its_topic_has_no_other() => ForAnyPlan((learner, _, morning) =>
    {
        var seen = learner.Answers.Select(answer => answer.Question).ToHashSet();
        var repeated = learner.Syllabus.Topics
            .Where(topic => morning.Planner.Steps.FindQuestion(topic.Slug) is { } id && seen.Contains(id));

        Assert.Empty(repeated.SelectMany(topic => topic.Questions).Select(question => question.Id).Except(seen));
    });

    [Fact]
    public void A_rounds_topics_come_before_others_or_are_named_as_left_out() => ForAnyPlan((learner, _, morning) =>
    {
        var planned = morning.Outlook.Days.SelectMany(list => list[Activity.Topics]?.Subjects ?? []).ToList();
        var left = morning.Progress.Unvisited.Select(topic => topic.Slug).ToList();
        var omitted = morning.Outlook.Omitted.Select(topic => topic.Slug).ToList();

        var firstNew = morning.Queue.List().Where(next => next.Reason == VisitReason.New).Select(next => next.Subject);
        Assert.Empty(firstNew.SkipWhile(learner.Syllabus.IsInRound).Intersect(left));
        Assert.Empty(planned.Intersect(omitted));
        Assert.Equal(morning.Countdown.Interview is null ? [] : left.Except(planned), omitted.Intersect(left));
    });

    [Theory, InlineData(45), InlineData(90), InlineData(120)]
    public void Every_design_plan_reads_on_day_one_rehearses_and_visits_topics_daily(int minutes) =>
        Assert.All(Enumerable.Range(1, 15), days =>
        {
            var learner = new Learner(Learner.For(days, minutes: minutes)) { Syllabus = SavedSyllabus.WithRound };

            var lists = Enumerable.Range(1, days).Select(day => learner.Study(day).List).ToList();

            Assert.NotNull(lists[0][Activity.ReadDesign]);
            Assert.Contains(lists, list => list[Activity.GuidedDesign] is not null);
            Assert.All(lists, list => Assert.True(list[Activity.Topics] is not null || list.Minutes > minutes - 3));
        });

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
                Syllabus = chance.Next(2) == 0 ? SavedSyllabus.WithRound : SavedSyllabus.Syllabus,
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
