using Interview.Practice.Coaching;

namespace Interview.Practice.Tests.Coaching;

public sealed class CoachTests
{
    private readonly Learner _learner = new(Learner.For(10));

    [Fact]
    public void The_nearest_interview_leads_and_the_next_one_after_it()
    {
        _learner.Goal = _learner.Goal with { Interviews = [Learner.Monday.AddDays(20), Learner.Monday.AddDays(4)] };

        Assert.Equal(4, _learner.On(1).Countdown.Days.Length);
        Assert.Empty(_learner.On(5).List.Items);
        Assert.Equal((15, 1), (_learner.On(6).Countdown.Days.Length, _learner.On(6).Number));
    }

    [Fact]
    public void After_the_last_interview_only_returning_topics_go_on()
    {
        Enumerable.Range(1, 10).ToList().ForEach(day => _learner.Study(day));

        var after = _learner.Study(13);

        Assert.Equal([Activity.Topics], after.List.Items.Select(item => item.Activity));
        Assert.DoesNotContain(after.Visits.All, visit => visit.Reason is VisitReason.New or VisitReason.Early);
    }

    [Fact]
    public void The_days_ahead_are_the_plan_of_a_learner_who_goes_on_as_expected()
    {
        // The learner misses every third answer. After the first day, so does the outlook, at their level.
        var ahead = _learner.Study(1).Outlook.Days[1..];

        var lived = Enumerable.Range(2, 9).Select(day => _learner.Study(day).List).ToList();

        Assert.Equal(lived.Select(Large), ahead.Select(Large));
        var minutes = lived.Sum(list => list.Minutes);
        Assert.InRange(ahead.Sum(list => list.Minutes), 0.95 * minutes, 1.05 * minutes);

        static string Large(DayList list) => string.Concat(list.Items
            .Where(item => item.Activity is Activity.TimedDesign or >= Activity.ReadDesign)
            .Select(item => item.Key + item.Subjects.FirstOrDefault()));
    }

    [Fact]
    public void After_missed_days_what_is_asked_least_drops_out()
    {
        var learner = new Learner(Learner.For(10, minutes: 45)) { Syllabus = SavedSyllabus.WithRound };
        learner.Study(1);
        var round = learner.Syllabus.Topics.Where(topic => topic.IsInRound).ToList();

        var back = learner.On(5);

        Assert.True(back.IsBack);
        var dropped = back.Outlook.Omitted.Intersect(round).ToList();
        Assert.InRange(dropped.Count, learner.On(2).Outlook.Omitted.Intersect(round).Count() + 1, 24);
        Assert.Subset(round.Skip(6).ToHashSet(), dropped.ToHashSet());
        Assert.Single(back.Outlook.Days, list => list[Activity.Exam] is not null);
        Assert.False(learner.On(2).IsBack);
    }

    [Fact]
    public void After_20_answers_the_learners_own_minutes_count()
    {
        foreach (var topic in SavedSyllabus.Syllabus.Topics.TakeLast(20))
        {
            Assert.Equal(1.5, MinutesForAQuestion());
            _learner.Take(new DayAnswer(Learner.Monday, $"{topic.Slug}#0", true) { Took = TimeSpan.FromMinutes(3) });
        }

        Assert.Equal(3, MinutesForAQuestion());

        double MinutesForAQuestion() => _learner.On(2).Progress.Pace.QuestionMinutes;
    }

    [Fact]
    public void The_rounds_lookups_come_one_a_day_from_the_second_day_on()
    {
        var syllabus = SavedSyllabus.WithRound with { Lookups = ["redis", "kafka"] };
        var learner = new Learner(Learner.For(20)) { Syllabus = syllabus };

        var lookups = Enumerable.Range(1, 4).Select(day => learner.Study(day).List[Activity.Lookup]?.Subjects[0]);

        Assert.Equal([null, "redis", "kafka", null], lookups);
    }

    [Theory]
    [InlineData(2, new[] { 2, 1, 3, 2, 3 }, 18)]
    [InlineData(3, new[] { 3, 2, 4, 3, 3 }, 21)]
    [InlineData(4, new[] { 4, 3, 4, 3, 5 }, 22)]
    public void The_goal_is_four_of_five_right_at_ones_level(int level, int[] five, int goal) =>
        Assert.Equal(goal, Math.Round(6 * ExamForecast.Goal(level, five)));
}
