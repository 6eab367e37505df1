using Interview.Mocks.Rounds;
using Interview.Mocks.Verdicts;

namespace Interview.Mocks.Solo;

/// <summary>Turns a round's misses into tasks for the study plan.</summary>
internal static class SoloAdvice
{
    private const int MaxTasks = 3;

    /// <summary>A step that wasn't tried says nothing about what to study.</summary>
    public static IEnumerable<RoundNextStep> List(SoloRound solo) => solo.Score.MissedSteps
        .Where(state => state.Events.Any(stepEvent => stepEvent is not StepFinished))
        .Select(FindTask)
        .OfType<RoundNextStep>()
        .DistinctBy(task => task.Subject, StringComparer.Ordinal)
        .Take(MaxTasks);

    private static RoundNextStep? FindTask(StepState state)
    {
        var round = state.Round;
        if (state.Step.Kind == StepKind.Design)
        {
            var question = StageIds.GetQuestionId(round.Mock, round.Mock.Stages[round.DesignStage]);
            return new RoundNextStep(RoundNextStepKind.Say, question, "your drawing failed its first run");
        }

        if (state.Step.Kind == StepKind.Estimate)
        {
            var topic = round.Script.Points.FirstOrDefault(point => point.Stage == round.DesignStage - 1)?.Read;
            return CreateReading(topic, "you missed an estimate");
        }

        var part = state.Step.Kind == StepKind.Prediction ? "prediction" : "fix";
        var title = new DrillStep(state).Title.TrimEnd('.');
        return CreateReading(round.FindTopic(state.Step.Index)?.Slug, $"you missed the {part} for “{title}”");
    }

    private static RoundNextStep? CreateReading(string? topic, string why) =>
        topic is null ? null : new RoundNextStep(RoundNextStepKind.Read, topic, why);
}
