using Interview.Practice.Estimates;

namespace Interview.Web.UnitTests.Study.Progress;

/// <summary>Eight kinds of learner follow the real plan. The output has a table of their results.</summary>
public sealed class SimulatedLearnerTests(ITestOutputHelper output)
{
    private const int Seeds = 20;

    public static TheoryData<string> Kinds => [.. SimulatedLearner.Kinds];

    [Theory, InlineData(SimulatedLearner.Guesser), InlineData(SimulatedLearner.Parrot)]
    [Trait("Category", "Sampled")]
    public void Someone_who_guesses_has_no_solid_topic_on_any_day(string kind) => Assert.DoesNotContain(
        Study(kind, Sweep.Count(Seeds)).SelectMany(learner => learner.Evenings),
        estimates => estimates.Topics.Any(topic => estimates.GetStanding(topic) == TopicStanding.Solid));

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public void Doing_every_exercise_on_the_first_day_leaves_a_strong_learner_solid() =>
        Assert.InRange(GetShare(Study(SimulatedLearner.Diligent), TopicStanding.Solid), 0.85, 1);

    [Fact]
    [Trait("Category", "Sampled")]
    public void The_plans_exam_is_about_the_round()
    {
        var questions = Study("85% right", Sweep.Count(Seeds))
            .SelectMany(learner => learner.ExamQuestions).ToList();

        Assert.NotEmpty(questions);
        Assert.Empty(questions.Select(question => question.Topic).Except(SimulatedLearner.Round));
    }

    [Theory, MemberData(nameof(Kinds))]
    [Trait("Category", "Slow")]
    public void The_forecast_contains_most_exam_scores(string kind)
    {
        var learners = Study(kind);

        var exams = learners.SelectMany(learner => learner.ExamsInRange).ToList();
        var inRange = exams.Average(isInRange => isInRange ? 1 : 0);
        output.WriteLine(
            $"| {kind} | {GetShare(learners, TopicStanding.Solid):P0} | {GetShare(learners, TopicStanding.Weak):P0} "
            + $"| {GetShare(learners, TopicStanding.New):P0} | {inRange:P0} of {exams.Count} |");
        Assert.InRange(inRange, 0.7, 1);
    }

    private static List<SimulatedLearner> Study(string kind, int seeds = Seeds) =>
        [.. Enumerable.Range(1, seeds).Select(seed => new SimulatedLearner(kind, seed).Study())];

    /// <summary>Gets the share of the round's topics that have a standing on the last evening.</summary>
    private static double GetShare(List<SimulatedLearner> learners, TopicStanding standing) => learners
        .SelectMany(learner => SimulatedLearner.Round.Select(learner.Evenings[^1].GetStanding))
        .Average(other => other == standing ? 1 : 0);
}
