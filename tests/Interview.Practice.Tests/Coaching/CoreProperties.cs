using FsCheck;
using FsCheck.Fluent;
using Interview.Practice.Coaching;

namespace Interview.Practice.Tests.Coaching;

/// <summary>The core comes first for any date, minutes, and history, even for someone who always misses.</summary>
[Trait("Category", "Sampled")]
public sealed class CoreProperties
{
    private static readonly SyllabusTopic[] Topics = [.. SavedSyllabus.WithCore.Topics];
    private static readonly string[] Core = [.. Topics.Where(topic => topic.IsCore).Select(topic => topic.Slug)];

    [Fact]
    public void Other_topics_mocks_and_exams_wait_for_the_core() => ForAnyMorning((learner, day, uncovered) =>
    {
        var list = learner.On(day).List;
        var listed = ListTopics(list);

        Assert.InRange(list.Minutes, 0, learner.Goal.Minutes);
        var hasOtherWork = listed.Except(Core).Any()
            || list.Items.Any(item => item.Activity
                is Activity.ReadDesign or Activity.GuidedDesign or Activity.TimedDesign or Activity.Exam);
        Assert.True(!hasOtherWork || !uncovered.Except(listed).Any());
        Assert.True(uncovered.Length == 0 || list.Items[0].Subjects.Intersect(uncovered).Any());
        Assert.Equal(uncovered.TakeWhile(listed.Contains), uncovered.Intersect(listed));
    });

    [Fact]
    public void Every_core_topic_is_covered_planned_or_named_as_left_out() => ForAnyMorning((learner, day, uncovered) =>
    {
        var coached = learner.On(day);
        var planned = coached.Outlook.Days.Prepend(coached.List).SelectMany(ListTopics);

        Assert.Equal(uncovered, coached.UncoveredCore);
        Assert.Equal(uncovered.Except(planned), coached.Outlook.Omitted.Select(topic => topic.Slug).Intersect(Core));
        Assert.Equal(uncovered.Except(planned), coached.Preview.Omitted.Select(topic => topic.Slug));
        Assert.Equal(coached.Outlook.Days.Take(4).SelectMany(ListTopics), coached.Preview.Days.SelectMany(ListTopics));
    });

    [Fact]
    public void Only_topics_with_a_model_answer_are_scheduled_for_speaking() => ForAnyMorning((learner, day, _) =>
    {
        var spoken = learner.On(day).List.Items.Where(item => item.Activity == Activity.Speaking)
            .SelectMany(item => item.Subjects);

        Assert.Empty(spoken.Except(Topics.Where(topic => topic.HasModelAnswer).Select(topic => topic.Slug)));
    });

    [Fact]
    public void A_failed_exam_takes_no_core_topic_off_the_list() => ForAnyMorning((learner, day, uncovered) =>
    {
        var before = ListTopics(learner.On(day).List).Intersect(uncovered).ToList();
        var yesterday = Learner.Monday.AddDays(day - 2);
        foreach (var topic in Topics.Skip(Core.Length + (day * 3)).Take(30))
        {
            learner.Take(new DayAnswer(yesterday, $"{topic.Slug}#exam{day}", IsRight: false) { IsInExam = true });
        }

        Assert.Empty(before.Except(ListTopics(learner.On(day).List)));
    });

    [Fact]
    public void Undoing_an_exams_topics_leaves_the_core_in_the_plan()
    {
        var learner = new Learner(Learner.For(10)) { Syllabus = SavedSyllabus.WithCore };
        learner.Take(new DayAnswer(Learner.Monday, $"{Core[0]}#0", IsRight: false) { IsInExam = true });

        learner.Did(1, StudyActionKind.Closed, Core[0]);

        Assert.Equal([Core[0]], learner.On(2).List[Activity.CatchUp]!.ToRead);
    }

    [Fact]
    public void A_quiz_taken_just_before_making_the_plan_shapes_its_first_day()
    {
        var learner = new Learner(Learner.For(10)) { Syllabus = SavedSyllabus.WithCore };
        learner.Take(new DayAnswer(Learner.Monday, $"{Core[0]}#0", IsRight: true) { IsBeforePlan = true });
        learner.Take(new DayAnswer(Learner.Monday, $"{Core[1]}#0", IsRight: false) { IsBeforePlan = true });

        var list = learner.On(1).List;

        Assert.Equal([Core[1]], list[Activity.CatchUp]!.ToRead);
        Assert.Equal(Core[2], list[Activity.NewTopics]!.Subjects[0]);
    }

    private static string[] ListTopics(DayList list) =>
        [.. list[Activity.CatchUp]?.Subjects ?? [], .. list[Activity.NewTopics]?.Subjects ?? []];

    /// <summary>Passes the core topics that were neither correct at first nor read, by the test's own count.</summary>
    private static void ForAnyMorning(Action<Learner, int, string[]> check) =>
        Prop.ForAll(Gen.Choose(0, int.MaxValue - 1).ToArbitrary(), seed =>
        {
            var random = new Random(seed);
            var days = random.Next(0, 22);
            var goal = Learner.For(days == 0 ? null : days, random.Next(2, 5), Goal.MinutesOffered[random.Next(3)]);
            var learner = new Learner(goal) { Syllabus = SavedSyllabus.WithCore };
            var accuracy = random.Next(5) / 4.0;
            var read = new HashSet<string>();
            foreach (var day in Enumerable.Range(1, days == 0 ? 10 : days).Where(_ => random.Next(4) > 0))
            {
                var passed = learner.Answers.GroupBy(answer => answer.Question.Split('#')[0])
                    .Where(topic => topic.First().IsRight).Select(topic => topic.Key);
                check(learner, day, [.. Core.Except(passed).Except(read)]);
                foreach (var item in learner.On(day).List.Items.Where(_ => random.Next(5) > 0))
                {
                    read.UnionWith(Work(learner, day, item.Key, () => random.NextDouble() < accuracy));
                }

                foreach (var topic in random.GetItems(Topics, random.Next(6) == 0 ? 30 : 0))
                {
                    var isRight = random.NextDouble() < accuracy;
                    learner.Take(new(Learner.Monday.AddDays(day - 1), $"{topic.Slug}#0", isRight) { IsInExam = true });
                }
            }
        }).Check(
            Config.QuickThrowOnFailure.WithMaxTest(Sweep.Count(60)).WithReplay(53, 31).WithQuietOnSuccess(true));

    /// <summary>One pass finishes an item, whatever the answers. Returns what was read.</summary>
    private static string[] Work(Learner learner, int day, string key, Func<bool> isRight)
    {
        var item = Find();
        item.ToRead.ToList().ForEach(topic => learner.Did(day, StudyActionKind.Read, topic));
        item.ToAnswer.ToList().ForEach(question => learner.Answer(day, question, isRight()));
        Assert.Empty(Find().ToAnswer);
        return [.. item.ToRead];

        DayItem Find() => learner.On(day).List.Items.Single(other => other.Key == key);
    }
}
