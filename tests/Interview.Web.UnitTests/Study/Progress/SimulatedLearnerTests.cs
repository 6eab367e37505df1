using Interview.Practice.Estimates;
using Interview.Practice.Learning;
using Interview.Practice.Scoring;

namespace Interview.Web.UnitTests.Study.Progress;

/// <summary>Eight kinds of learner follow the real plan. The output has a table of their results.</summary>
public sealed class SimulatedLearnerTests(ITestOutputHelper output)
{
    private const int Seeds = 20;

    public static TheoryData<string> Kinds => [.. SimulatedLearner.Kinds];

    [Theory, InlineData(SimulatedLearner.Guesser), InlineData(SimulatedLearner.Parrot)]
    [Trait("Category", "Sampled")]
    public void Someone_who_guesses_never_has_more_than_one_solid_topic(string kind) => Assert.All(
        Study(kind, Sweep.Count(Seeds)).SelectMany(learner => learner.Evenings),
        progress => Assert.InRange(
            progress.AnsweredTopics.Count(topic => progress.GetStanding(topic) == TopicStanding.Solid), 0, 1));

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public void Doing_every_exercise_on_the_first_day_leaves_a_strong_learner_solid() =>
        Assert.InRange(GetShare(Study(SimulatedLearner.Diligent), TopicStanding.Solid), 0.85, 1);

    [Fact]
    [Trait("Category", "Sampled")]
    public void The_plans_exam_is_about_the_round()
    {
        var answers = Study("85% right", Sweep.Count(Seeds))
            .SelectMany(learner => learner.Answers).Where(answer => answer.IsInExam).ToList();

        Assert.NotEmpty(answers);
        Assert.All(
            answers, answer => Assert.Contains(TestContent.Bank.Find(answer.Question)!.Topic, PlanFollower.Round));
    }

    [Theory, MemberData(nameof(Kinds))]
    [Trait("Category", "Slow")]
    public void The_forecast_contains_most_exam_scores(string kind)
    {
        var learners = Study(kind);

        var exams = learners.SelectMany(learner => learner.ExamsInRange).ToList();
        var inRange = exams.Average(isInRange => isInRange ? 1 : 0);
        output.WriteLine(
            $"| {kind} | {GetShare(learners, TopicStanding.Solid):P0} | {GetShare(learners, TopicStanding.Shaky):P0} "
            + $"| {GetShare(learners, TopicStanding.New):P0} | {inRange:P0} of {exams.Count} |");
        Assert.InRange(inRange, 0.7, 1);
    }

    /// <summary>All but the guesser get every repeat right. Each looks at Progress after every answer.</summary>
    [Fact]
    [Trait("Category", "Slow")]
    public void At_most_five_percent_of_learners_who_do_not_improve_are_ever_told_that_they_rose()
    {
        string[] steady = [SimulatedLearner.Guesser, "35% right", "50% right", "60% right", "85% right"];

        var counts = steady.ToDictionary(
            kind => kind, kind => Study(kind, 200).Count(IsEverTold), StringComparer.Ordinal);
        var improving = Study(SimulatedLearner.Improving, 200).Count(IsEverTold);

        output.WriteLine($"Of 200 each: {string.Join(", ", counts)}. Improving: {improving}.");
        Assert.InRange(counts.Sum(kind => kind.Value), 0, 50);
        Assert.True(improving > counts.Max(kind => kind.Value));
    }

    private static bool IsEverTold(SimulatedLearner learner)
    {
        var scores = ScoreList.Empty;
        var questions = learner.Answers.Where(answer => answer is { IsInExam: false, IsDecision: false });
        foreach (var (index, answer) in questions.Index())
        {
            var at = DateTimeOffset.UnixEpoch.AddMinutes(index);
            scores = scores.Add([new(answer.Question, AnswerKind.Question, at, answer.Day, answer.IsRight)], []);
            if (scores.Trend.Rise is not null)
            {
                return true;
            }
        }

        return false;
    }

    private static List<SimulatedLearner> Study(string kind, int seeds = Seeds) =>
        [.. Enumerable.Range(1, seeds).Select(seed => new SimulatedLearner(kind, seed).Study())];

    /// <summary>Gets the share of the round's topics that have a standing on the last evening.</summary>
    private static double GetShare(List<SimulatedLearner> learners, TopicStanding standing) => learners
        .SelectMany(learner => PlanFollower.Round.Select(learner.Evenings[^1].GetStanding))
        .Average(other => other == standing ? 1 : 0);
}
