using Interview.Architecture.Tests;
using Interview.Practice.Coaching;
using Interview.Practice.Estimates;
using Interview.Practice.Explain;
using Interview.Questions;
using Interview.Web.Study.Today;

namespace Interview.Web.UnitTests.Study.Today;

/// <summary>Seeded learners live through plans of 1 to 60 days on the shipped bank.</summary>
[Trait("Category", "Sampled")]
[Trait("Category", "CI")]
public sealed class PlanProperties
{
    private static readonly DateOnly Start = new(2026, 6, 1);
    private static readonly BankSyllabus Syllabuses = new(ShippedContent.Bank, new(ShippedContent.Bank));

    private static readonly string[] Basics =
    [
        "concurrency/race-condition", "concurrency/distributed-lock", "replication/single-leader", "replication/quorum",
        "failures/cap", "consensus/raft-election",
    ];

    public static MatrixTheoryData<string, int, double, bool> Learners =>
        new(Enum.GetNames<RoundKind>(), Goal.MinutesOffered, [0.3, 0.9], [false, true]);

    [Theory, MemberData(nameof(Learners))]
    public void A_plan_keeps_its_rules(string round, int minutes, double accuracy, bool skipsDays) =>
        Assert.All(Enumerable.Range(1, Math.Max(10, Sweep.Count(60))), days =>
        {
            var kind = Enum.Parse<RoundKind>(round);
            var goal = new Goal(Start, [Start.AddDays(days)], 3, minutes) { IsDesignRound = kind == RoundKind.Design };
            var progress = new StudyProgress(Syllabuses.WithOwnQuestions([], round: kind), goal);

            var (offered, done) = Live(progress, new Random((days * 1000) + minutes), accuracy, skipsDays);

            Assert.All(offered, list => Assert.InRange(list.Minutes, 0, minutes));
            Assert.Distinct(done.SelectMany(list => list[Activity.NewTopics]?.Subjects ?? []));
            if (days >= 5)
            {
                AssertFixedItem(Activity.Exam, offered, done, minutes);
                AssertFixedItem(Activity.TimedDesign, offered, done, minutes);
            }

            // Six topics take 48 minutes, so one short day can't teach them all.
            if (kind == RoundKind.Distributed && !skipsDays && days * minutes > 45)
            {
                Assert.Empty(Basics.Except(done.SelectMany(list => list[Activity.NewTopics]?.Subjects ?? [])));
            }
        });

    [Theory, InlineData(0.3), InlineData(0.9)]
    public void The_default_ten_days_prepare_for_what_they_ask(double accuracy)
    {
        var progress = new StudyProgress(Syllabuses.WithOwnQuestions([]), new Goal(Start, [Start.AddDays(10)], 3, 90));

        var (_, days) = Live(progress, new Random(1), accuracy, skipsDays: false);

        var items = days.SelectMany(day => day.Items).ToList();
        var topics = items.Where(item => item.Activity == Activity.NewTopics).SelectMany(item => item.Subjects);
        Assert.Contains(
            "consensus/raft-log-replication", topics.SkipWhile(topic => topic != "consensus/raft-election"));
        Assert.Contains(
            items.TakeWhile(item => item.Activity != Activity.TimedDesign),
            item => item.Activity is Activity.ReadDesign or Activity.GuidedDesign);
        Assert.All(
            items.Where(item => item.Activity == Activity.NewTopics).SelectMany(item => item.Lessons),
            lesson => Assert.Equal(
                ShippedContent.Bank.FindSteps(lesson.Subject)!.Questions.Take(2),
                lesson.Steps.Select(step => step.Question).OfType<string>()));
    }

    /// <summary>They're the round's 42 topics, and at least one more.</summary>
    [Theory, InlineData(0.3), InlineData(0.9)]
    public void The_default_ten_days_teach_43_topics_before_the_exam(double accuracy)
    {
        var goal = new Goal(Start, [Start.AddDays(10)], 3, 90) { IsDesignRound = false };
        var progress = new StudyProgress(Syllabuses.WithOwnQuestions([]), goal);
        var (_, days) = Live(progress, new Random(1), accuracy, skipsDays: false);

        var lessons = days.TakeWhile(day => day[Activity.Exam] is null)
            .SelectMany(day => day[Activity.NewTopics]?.Lessons ?? []);
        var explained = lessons.Where(lesson => lesson.Has(StepKind.Explain)).Select(lesson => lesson.Subject);
        Assert.Equal(42, progress.ExamTopics.Intersect(explained).Count());
        Assert.InRange(lessons.Count(), 43, 50);
        Assert.InRange(days.Sum(day => day.Minutes), 0, (9 * 90) + 45);
    }

    /// <summary>It's offered until it's done. In 45 minutes, a late exam and the mock can't share a day.</summary>
    private static void AssertFixedItem(Activity activity, List<DayList> offered, List<DayList> done, int minutes)
    {
        var last = offered.FindLast(list => list[activity] is not null);
        Assert.NotNull(last);
        var gaveWayToMock = minutes == 45 && last == offered[^2] && offered[^1][Activity.TimedDesign] is not null;
        Assert.True(done.Contains(last) || last == offered[^1] || gaveWayToMock, $"{activity} didn't move.");
    }

    private static (List<DayList> Offered, List<DayList> Done) Live(
        StudyProgress progress, Random random, double accuracy, bool skipsDays)
    {
        var countdown = Countdown.Of(progress.Goal, Start);
        List<DayList> offered = [];
        List<DayList> done = [];
        foreach (var day in countdown.Days)
        {
            var list = DayPlanner.Plan(day, progress, countdown);
            offered.Add(list);
            if (skipsDays && random.Next(3) == 0)
            {
                continue;
            }

            done.Add(list);
            foreach (var item in list.Items)
            {
                Do(day, item, progress, () => random.NextDouble() < accuracy);
            }
        }

        return (offered, done);
    }

    private static void Do(DateOnly day, DayItem item, StudyProgress progress, Func<bool> isRight)
    {
        var isExam = item.Activity == Activity.Exam;
        var questions = isExam
            ? progress.ExamTopics.Take(30).Select(topic => Lesson.DrawQuestion(topic, progress))
            : item.ToAnswer;
        foreach (var question in questions)
        {
            var topic = progress.Syllabus.FindTopic(progress.Syllabus.TopicOf(question)!)!;
            if (item.Activity == Activity.NewTopics)
            {
                Assert.DoesNotContain(topic.Prerequisites, slug => !progress.HasStarted(slug));
            }

            Answer(new DayAnswer(day, question, isRight()) { IsInExam = isExam }, topic.Slug, progress);
        }

        foreach (var subject in item.Lessons.IsEmpty ? item.Subjects : [])
        {
            progress.Apply(new StudyAction(day, CompletionChecker.GetActionKind(item.Activity), subject));
        }

        var steps = item.Lessons.SelectMany(lesson => lesson.Steps, (lesson, step) => (lesson.Subject, step));
        foreach (var (topic, step) in steps)
        {
            if (LessonStep.FindAction(step.Kind) is { } action)
            {
                progress.Apply(new StudyAction(day, action, topic));
            }
            else if (step.Kind == StepKind.Explain)
            {
                var (situation, counts) = progress.GetTakeSchedule(progress.Syllabus.FindTopic(topic)!).Pick(day);
                Assert.True(counts);
                progress.Apply(new PastTake(topic, situation, day, counts) { Held = isRight(), Said = 0 });
            }
        }
    }

    private static void Answer(DayAnswer answer, string topic, StudyProgress progress)
    {
        var before = progress.Estimates.Copy();

        progress.Apply(answer);

        var after = progress.Estimates;
        Assert.Null(progress.Answers.Keys.FirstOrDefault(
            other => other != topic && after.GetStanding(other) != before.GetStanding(other)));
        if (answer.IsRight)
        {
            var old = before.GetStanding(topic);
            Assert.True(after.GetStanding(topic) >= (old == TopicStanding.New ? TopicStanding.Started : old));
        }
    }
}
