namespace Interview.Web.UnitTests.Study.Progress;

/// <summary>Measures the planner against what learners really know. src/docs/benchmarks.md has the output.</summary>
/// <remarks>Some limits are wider than its goals, because any new question changes every random draw.</remarks>
[Trait("Category", "Slow")]
public sealed class HiddenLearnerTests(ITestOutputHelper output)
{
    private const int Seeds = 100;

    [Theory, InlineData(true), InlineData(false)]
    public void Ten_days_teach_and_claim_what_the_benchmarks_say(bool isWholePlan)
    {
        var beginner = Study(HiddenLearner.Beginner, 45, isWholePlan);
        var weak = Study(HiddenLearner.Weak, 45, isWholePlan);
        var strong = Study(HiddenLearner.Strong, 45, isWholePlan);
        var gaps = ListTopics(strong).Select(topic => topic.Hidden).Where(topic => topic.IsGap).ToList();
        var expert = Study(HiddenLearner.Expert, 45, isWholePlan);
        var longDays = Study(HiddenLearner.Expert, 90, isWholePlan);

        Assert.Multiple(
            Check("guesser's solid topics", CountSolid(Study(HiddenLearner.Guesser, 90, isWholePlan)), 0, 0.5),
            Check("57% learner's solid topics", CountSolid(Study(HiddenLearner.Middling, 90, isWholePlan)), 0, 12),
            Check("beginner's knowledge", GetKnowledge(beginner), 43, 100),
            Check("weak learner's knowledge", GetKnowledge(weak), 61, 100),
            Check("strong learner's knowledge", GetKnowledge(strong), 90, 100),
            Check("weak learner's solid topics that are known", GetKnownShare(weak), 43, 100),
            Check("strong learner's solid topics that are known", GetKnownShare(strong), 94, 100),
            Check("weak learner's known topics that are solid", GetSolidShare(weak), 12, 100),
            Check("strong learner's known topics that are solid", GetSolidShare(strong), 85, 100),
            Check("day of a gap's first lesson", gaps.Average(GetFirstLessonDay), 1, 4),
            Check("gaps at the end", gaps.Average(topic => 100 * topic.Knowledge), 62, 100),
            Check("expert's minutes on known topics", longDays.Average(learner => learner.MinutesOnKnown), 0, 380),
            Check("beginner's misses in a row", beginner.Max(learner => learner.MostMissesInARow), 0, 8),
            Check("weak learner's clicks", weak.Average(learner => learner.ClicksPerDay), 0, 48),
            Check("expert's clicks", expert.Average(learner => learner.ClicksPerDay), 0, 35),
            Check("weak learner's minutes in visits", weak.Average(learner => learner.VisitMinutes), 0, 370),
            Check("strong learner's minutes in visits", strong.Average(learner => learner.VisitMinutes), 0, 370));
    }

    private static List<HiddenLearner> Study(HiddenLearner.Kind kind, int minutes, bool isWholePlan) =>
        [.. Enumerable.Range(0, Seeds).Select(seed => new HiddenLearner(kind, minutes, isWholePlan, seed).Study())];

    private static IEnumerable<(HiddenTopic Hidden, bool IsSolid)> ListTopics(List<HiddenLearner> learners) =>
        learners.SelectMany(learner => learner.Results);

    private static double CountSolid(List<HiddenLearner> learners) =>
        learners.Average(learner => learner.Results.Count(topic => topic.IsSolid));

    private static double GetKnowledge(List<HiddenLearner> learners) =>
        ListTopics(learners).Average(topic => 100 * topic.Hidden.Knowledge);

    private static double GetKnownShare(List<HiddenLearner> learners) =>
        ListTopics(learners).Where(topic => topic.IsSolid).Average(topic => topic.Hidden.IsKnown ? 100 : 0);

    private static double GetSolidShare(List<HiddenLearner> learners) =>
        ListTopics(learners).Where(topic => topic.Hidden.IsKnown).Average(topic => topic.IsSolid ? 100 : 0);

    /// <summary>A topic that's never taught counts as day 11.</summary>
    private static int GetFirstLessonDay(HiddenTopic topic) =>
        topic.Lessons is [var day, ..] ? day.DayNumber - PlanFollower.Start.DayNumber + 1 : 11;

    private Action Check(string name, double value, double from, double to)
    {
        output.WriteLine(FormattableString.Invariant($"| {name} | {value:0.00} |"));
        return () => Assert.True(value >= from && value <= to, name);
    }
}
