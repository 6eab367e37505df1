using Interview.Practice.Coaching;
using Interview.Practice.Estimates;
using Interview.Questions;
using Interview.Web.UnitTests.Study.Progress;

namespace Interview.Web.UnitTests.Study.Today;

/// <summary>Seeded learners live through plans of 1 to 20 days on the shipped bank.</summary>
[Trait("Category", "Sampled")]
[Trait("Category", "CI")]
public sealed class PlanProperties
{
    private static readonly string[] Basics =
    [
        "concurrency/race-condition", "concurrency/distributed-lock", "replication/single-leader", "replication/quorum",
        "failures/cap", "consensus/raft-election",
    ];

    public static MatrixTheoryData<string, int, double, bool> Learners =>
        new(Enum.GetNames<RoundKind>(), Goal.MinutesOffered, [0.3, 0.9], [false, true]);

    [Theory, MemberData(nameof(Learners))]
    public void A_plan_keeps_its_rules(string round, int minutes, double accuracy, bool skipsDays) =>
        Assert.All(Enumerable.Range(1, Math.Max(10, Sweep.Count(20))), days =>
        {
            var kind = Enum.Parse<RoundKind>(round);
            var goal = PlanFollower.CreateGoal(minutes, days) with { IsDesignRound = kind == RoundKind.Design };

            var learner = new Learner(kind, goal, accuracy, (days * 1000) + minutes).Live(skipsDays);

            Assert.All(learner.Offered, list => Assert.InRange(list.Minutes, 0, minutes));
            Assert.Distinct(learner.NewTopics);
            if (days >= 5)
            {
                AssertFixedItem(Activity.Exam, learner, minutes);
                AssertFixedItem(Activity.TimedDesign, learner, minutes);
            }

            if (kind == RoundKind.Distributed && !skipsDays)
            {
                Assert.Empty(Basics.Except(learner.NewTopics));
            }
        });

    [Theory, InlineData(0.3), InlineData(0.9)]
    public void The_default_ten_days_prepare_for_what_they_ask(double accuracy)
    {
        var goal = PlanFollower.CreateGoal(Goal.UsualDay);

        var learner = new Learner(RoundKind.Distributed, goal, accuracy, seed: 1).Live(skipsDays: false);

        var topics = learner.Visits.Select(visit => visit.Subject).Distinct().ToList();
        Assert.Empty(PlanFollower.Round.Except(topics));
        Assert.Contains(
            "consensus/raft-log-replication", topics.SkipWhile(topic => topic != "consensus/raft-election"));
        Assert.Contains(
            learner.Done.SelectMany(day => day.Items).TakeWhile(item => item.Activity != Activity.TimedDesign),
            item => item.Activity is Activity.ReadDesign or Activity.GuidedDesign);
        Assert.InRange(learner.Done.Sum(day => day.Minutes), 0, (9 * 90) + 45);
    }

    /// <summary>It's offered until it's done. In 45 minutes, a late exam and the mock can't share a day.</summary>
    private static void AssertFixedItem(Activity activity, Learner learner, int minutes)
    {
        var offered = learner.Offered;
        var last = offered.FindLast(list => list[activity] is not null);
        Assert.NotNull(last);
        var gaveWayToMock = minutes == 45 && last == offered[^2] && offered[^1][Activity.TimedDesign] is not null;
        Assert.True(learner.Done.Contains(last) || last == offered[^1] || gaveWayToMock, $"{activity} didn't move.");
    }

    private sealed class Learner(RoundKind round, Goal goal, double accuracy, int seed)
        : PlanFollower(Syllabuses.WithOwnQuestions([], round: round), goal, seed)
    {
        public List<DayList> Offered { get; } = [];

        public List<DayList> Done { get; } = [];

        public List<Visit> Visits { get; } = [];

        public IEnumerable<string> NewTopics =>
            Visits.Where(visit => visit.Reason == VisitReason.New).Select(visit => visit.Subject);

        public Learner Live(bool skipsDays)
        {
            foreach (var today in Plan(Start).Countdown.Days.Select(Plan))
            {
                Offered.Add(today.List);
                if (!skipsDays || Random.Next(3) > 0)
                {
                    Done.Add(today.List);
                    Visits.AddRange(Follow(today).All);
                }
            }

            Assert.All(NewTopics, AssertPrerequisitesCameFirst);
            return this;
        }

        protected override bool Decide(string topic, DayAnswer answer, DateOnly? seenOn)
        {
            Assert.False(answer.IsDecision && seenOn is not null, "A situation was asked twice.");
            return Random.NextDouble() < accuracy;
        }

        /// <summary>An answer moves only its own topic, and a right one never moves it down.</summary>
        protected override void Record(CoachedDay today, DayAnswer answer)
        {
            var (before, after) = (today.Progress.Estimates.Copy(), today.Progress.Estimates);
            var topic = Syllabus.FindTopicSlug(answer)!;

            base.Record(today, answer);

            Assert.Null(today.Progress.Answers.Keys.FirstOrDefault(
                other => other != topic && after.GetStanding(other) != before.GetStanding(other)));
            var old = before.GetStanding(topic);
            var least = old == TopicStanding.New ? TopicStanding.Started : old;
            Assert.True(!answer.IsRight || after.GetStanding(topic) >= least);
        }

        /// <summary>A topic of the plan doesn't wait for one that's outside it.</summary>
        private void AssertPrerequisitesCameFirst(string topic) => Assert.Empty(
            Syllabus.FindTopic(topic)!.Prerequisites
                .Where(earlier => Syllabus.FindTopic(earlier)!.IsRequired || !Syllabus.FindTopic(topic)!.IsRequired)
                .Except(Answers.Select(Syllabus.FindTopicSlug).TakeWhile(other => other != topic)));
    }
}
