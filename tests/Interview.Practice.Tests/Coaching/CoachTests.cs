using Interview.Practice.Coaching;
using Interview.Practice.Estimates;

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
    public void A_miss_in_a_quiz_leads_the_same_days_list_even_outside_the_round()
    {
        var topic = SavedSyllabus.Syllabus.Topics.First(topic => !topic.IsInRound && topic.Questions.Length > 3);
        var missed = topic.QuestionsFor(_learner.Goal.Level).First().Id;

        _learner.Take(new DayAnswer(Learner.Monday, missed, IsRight: false) { IsInQuiz = true });

        var list = _learner.On(1).List;
        Assert.Equal(Activity.Reviews, list.Items[0].Activity);
        Assert.Equal(topic.Slug, Assert.Single(list.Items[0].ToRead));
        Assert.NotEqual(missed, Assert.Single(list.Items[0].ToAnswer), StringComparer.Ordinal);
        Assert.InRange(list.Minutes, 0, _learner.Goal.Minutes);
    }

    [Fact]
    public void Many_misses_in_a_quiz_leave_a_third_of_the_day_for_other_work()
    {
        foreach (var topic in SavedSyllabus.Syllabus.Topics.Take(30))
        {
            _learner.Take(new DayAnswer(Learner.Monday, topic.Questions[0].Id, IsRight: false) { IsInQuiz = true });
        }

        Assert.InRange(_learner.On(1).List[Activity.Reviews]!.Minutes, 5, 60);
    }

    [Fact]
    public void After_the_last_interview_only_reviews_go_on()
    {
        Enumerable.Range(1, 10).ToList().ForEach(day => _learner.Study(day));

        Assert.Equal([Activity.Reviews], _learner.On(13).List.Items.Select(item => item.Activity));
    }

    [Fact]
    public void The_days_ahead_are_the_plan_of_a_learner_who_goes_on_as_expected()
    {
        // The learner misses every third new topic. After the first day, so does the outlook, at their level.
        var ahead = _learner.Study(1).Outlook.Days;

        var lived = Enumerable.Range(2, 9).Select(day => _learner.Study(day).List).ToList();

        Assert.Equal(lived.Select(Large), ahead.Select(Large));
        Assert.Equal(lived[0].Items.Select(item => item.Minutes), ahead[0].Items.Select(item => item.Minutes));

        // The outlook misses more reviews than the learner does, and other topics wait for those.
        var minutes = lived.Sum(list => list.Minutes);
        Assert.InRange(ahead.Sum(list => list.Minutes), 0.85 * minutes, 1.05 * minutes);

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
        Assert.InRange(30 - dropped.Count, 140 / 8, 150 / 7); // days 1, 5, 6, 9, and 10 have 140 to 150 minutes
        Assert.Equal(round.TakeLast(dropped.Count), dropped);
        Assert.Single(back.Outlook.Days, list => list[Activity.Exam] is not null);
        Assert.False(learner.On(2).IsBack);
        Assert.Empty(learner.On(2).Outlook.Omitted.Intersect(round));
    }

    [Fact]
    public void What_was_sure_and_wrong_in_an_exam_comes_first_and_undo_closes_it()
    {
        var topics = SavedSyllabus.Syllabus.Topics.Select(topic => topic.Slug).ToList();
        DayAnswer Wrong(int topic) => new(Learner.Monday, $"{topics[topic]}#0", IsRight: false) { IsInExam = true };
        _learner.Take(Wrong(30));
        _learner.Take(Wrong(90) with { Confidence = Confidence.High });
        _learner.Take(Wrong(10));

        Assert.Equal([topics[90], topics[10], topics[30]], _learner.On(2).TestMisses);
        _learner.Did(1, StudyActionKind.Closed, topics[10]);
        Assert.Equal([topics[90], topics[30]], _learner.On(2).TestMisses);
    }

    [Fact]
    public void A_quiz_just_before_the_plan_shapes_its_first_day()
    {
        var topic = SavedSyllabus.Syllabus.Topics[20].Slug;
        _learner.Take(new DayAnswer(Learner.Monday, $"{topic}#1", IsRight: false) { IsBeforePlan = true });

        var list = _learner.On(1).List;

        var lesson = Assert.Single(list[Activity.Reviews]!.Lessons);
        Assert.Equal(($"{topic}#1", $"{topic}#0"), (lesson.Mistake?.Question, lesson.Steps[^1].Question));
        Assert.NotNull(list[Activity.ReadDesign]);
    }

    [Fact]
    public void A_new_topic_takes_its_four_steps_and_gets_one_second_take_on_a_later_day()
    {
        var days = Enumerable.Range(1, 10).Select(day => _learner.Study(day).List).ToList();

        var lesson = days.SelectMany(day => day[Activity.NewTopics]?.Lessons ?? [])
            .First(lesson => lesson.Subject == "load/cache-aside");
        Assert.Equal(
            [StepKind.Read, StepKind.Break, StepKind.Answer, StepKind.Answer, StepKind.Explain],
            lesson.Steps.Select(step => step.Kind));
        Assert.Equal(8, lesson.Minutes);
        Assert.Null(days[0][Activity.Explain]);
        Assert.Equal(days[0][Activity.NewTopics]!.Subjects[..3], days[1][Activity.Explain]!.Subjects);
        Assert.Distinct(days.SelectMany(day => day[Activity.Explain]?.Subjects ?? []));
    }

    [Fact]
    public void A_quiz_after_the_day_has_begun_waits_until_tomorrow()
    {
        var topic = SavedSyllabus.Syllabus.Topics[90].Slug;
        _learner.StartedAt = DateTimeOffset.UnixEpoch;
        var finished = _learner.Study(1).List;

        var at = DateTimeOffset.UnixEpoch.AddHours(2);
        _learner.Take(new DayAnswer(Learner.Monday, $"{topic}#0", IsRight: false) { IsInQuiz = true, At = at });

        Assert.Empty(_learner.On(1).List.Left);
        Assert.Equal(finished.Minutes, _learner.On(1).List.Minutes);
        Assert.Equal(topic, _learner.On(2).List[Activity.Reviews]!.Subjects[0]);
    }

    [Fact]
    public void With_less_time_the_lessons_that_are_done_cost_nothing()
    {
        var goal = Learner.For(10) with { IsDesignRound = false };
        var learner = new Learner(goal) { Syllabus = SavedSyllabus.WithRound };
        var item = learner.On(1).List[Activity.NewTopics]!;
        item.Lessons[..4].ToList().ForEach(lesson => learner.Do(1, lesson, isNew: true));

        learner.LessTime = new LessTime(20, [.. item.Lessons[..4].Select(item.GetKey)]);

        Assert.InRange(learner.On(1).List.MinutesLeft, 13, 20); // a topic takes up to 8
    }

    [Fact]
    public void Choosing_less_time_again_after_a_shortened_item_keeps_the_new_limit()
    {
        SavedSyllabus.Syllabus.Topics.Take(14).ToList().ForEach(topic => _learner.Explain(1, topic.Slug, holds: false));
        _learner.LessTime = new LessTime(20, []);
        _learner.On(2).List[Activity.Explain]!.Subjects.ToList().ForEach(topic => _learner.Explain(2, topic, true));

        _learner.LessTime = new LessTime(20, [.. _learner.On(2).List.Items.SelectMany(item => item.DoneKeys)]);

        Assert.InRange(_learner.On(2).List.MinutesLeft, 13, 20);
    }

    [Fact]
    public void Failed_takes_come_back_the_next_day_even_if_there_are_more_than_usual()
    {
        var failed = SavedSyllabus.Syllabus.Topics.Skip(40).Take(5).Select(topic => topic.Slug).ToList();
        failed.ForEach(topic => _learner.Explain(1, topic, holds: false));

        Assert.Equivalent(failed, _learner.On(2).List[Activity.Explain]!.Subjects, strict: true);
    }

    [Fact]
    public void With_less_time_as_many_failed_takes_stay_as_fit()
    {
        SavedSyllabus.Syllabus.Topics.Take(7).ToList().ForEach(topic => _learner.Explain(1, topic.Slug, holds: false));

        _learner.LessTime = new LessTime(20, []);

        Assert.Equal(6, _learner.On(2).List.Left.Single(item => item.Activity == Activity.Explain).Subjects.Length);
    }

    [Fact]
    public void A_topic_is_solid_only_after_a_take_passes_and_no_take_moves_its_chance()
    {
        var topic = SavedSyllabus.Syllabus.Topics.First(topic => topic.Questions.Length >= 4).Slug;
        Enumerable.Range(0, 4).ToList().ForEach(index => _learner.Answer(1, $"{topic}#{index}", isRight: true));
        var before = Read(day: 1);

        _learner.Explain(1, topic, holds: false);
        _learner.Explain(1, topic, holds: true);
        var afterPractice = Read(day: 1);
        _learner.Explain(2, topic, holds: true);

        Assert.Equal(TopicStanding.Started, before.Standing);
        Assert.Equal((TopicStanding.Shaky, before.Chance), afterPractice);
        Assert.Equal((TopicStanding.Solid, before.Chance), Read(day: 2));

        (TopicStanding Standing, double Chance) Read(int day)
        {
            var progress = _learner.On(day).Progress;
            return (progress.GetStanding(topic), progress.Estimates.GetChance(topic));
        }
    }

    [Theory]
    [InlineData(20, "Reviews")]
    [InlineData(45, "Reviews StillOpen StillOpen Explain")]
    public void With_less_time_what_was_missed_stays_and_the_rest_moves(int minutes, string kept)
    {
        Enumerable.Range(1, 5).ToList().ForEach(day => _learner.Study(day));
        var whole = _learner.On(6).List;

        _learner.LessTime = new LessTime(minutes, []);

        var list = _learner.On(6).List;
        Assert.Equal(kept, string.Join(' ', list.Left.Select(item => item.Activity)));
        Assert.InRange(list.Minutes, minutes - 7, minutes); // a review takes up to 6, and takes leave 1 of their 10
        Assert.Equal(whole.Items.Select(item => item.Key), list.Items.Select(item => item.Key));
    }

    [Fact]
    public void With_less_time_a_design_gets_its_short_form()
    {
        _learner.Did(1, StudyActionKind.ReadDesign, SavedSyllabus.Syllabus.Designs[0].Slug);
        _learner.LessTime = new LessTime(45, []);

        Assert.Equal(25, _learner.On(2).List.Left.Single(item => item.Activity == Activity.GuidedDesign).Minutes);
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

        double MinutesForAQuestion() =>
            _learner.On(2).List[Activity.NewTopics]!.StepsLeft.First(step => step.Kind == StepKind.Answer).Minutes;
    }

    [Fact]
    public void What_was_done_before_the_plan_is_skipped_and_what_was_missed_goes_first()
    {
        var (known, missed) = (SavedSyllabus.Syllabus.Topics[0].Slug, SavedSyllabus.Syllabus.Topics[20].Slug);
        _learner.Answer(0, $"{known}#0", isRight: true);
        _learner.Answer(-5, $"{missed}#0", isRight: false);

        _learner.Did(0, StudyActionKind.Read, known);

        var lesson = _learner.On(1).List[Activity.NewTopics]!.Lessons[0];

        Assert.Equal([missed], _learner.On(1).List[Activity.Reviews]!.ToRead);
        Assert.Equal(known, lesson.Subject);
        Assert.Equal([StepKind.Answer, StepKind.Explain], lesson.Steps.Select(step => step.Kind));
    }

    [Fact]
    public void Three_months_begin_with_under_an_hour_a_day_and_end_with_longer_days()
    {
        var learner = new Learner(Learner.For(90));

        var days = Enumerable.Range(1, 90).Select(day => learner.Study(day).List).ToList();

        Assert.InRange(days.Take(56).Average(day => day.Minutes), 30, 60);
        Assert.InRange(days.TakeLast(28).Average(day => day.Minutes), 60, 90);
    }

    [Theory]
    [InlineData(2, new[] { 2, 1, 3, 2, 3 }, 18)]
    [InlineData(3, new[] { 3, 2, 4, 3, 3 }, 21)]
    [InlineData(4, new[] { 4, 3, 4, 3, 5 }, 22)]
    public void The_goal_is_four_of_five_right_at_ones_level(int level, int[] five, int goal) =>
        Assert.Equal(goal, Math.Round(6 * ExamForecast.Goal(level, five)));
}
