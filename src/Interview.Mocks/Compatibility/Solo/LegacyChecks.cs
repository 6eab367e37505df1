namespace Interview.Mocks.Solo;

/// <summary>
/// What only a round from data format 7 has: a follow-up before the check, and checked model answers.
/// </summary>
internal static class LegacyChecks
{
    public static IEnumerable<(string Question, string Answer)> List(SoloRound solo)
    {
        foreach (var state in solo.Steps.Prepend(solo.Comparison))
        {
            var answers = state.Events.TakeWhile(entry => entry is not AnswerChecked).OfType<TextAnswered>();
            if (answers.ElementAtOrDefault(1) is { Text.Length: > 0 } second)
            {
                var worded = state.Events.OfType<FollowUpWorded>().FirstOrDefault();
                yield return (worded?.Text ?? $"The follow-up to “{new SpokenStep(state).Question.Ask}”", second.Text);
            }

            var checks = state.Events.OfType<StepFinished>().SelectMany(finished => finished.Checks).ToList();
            if (checks.Count > 0)
            {
                yield return ("You checked off", string.Join('\n', checks.Select(check => Describe(state, check))));
            }
        }
    }

    private static string Describe(StepState state, int check)
    {
        var round = state.Round;
        if (state.Step.Kind == StepKind.Dive)
        {
            var (level, answer) = round.Mock.Stages[round.DiveStage].Prompts[state.Step.Index].Levels[check];
            return $"{level}: {answer.Plain}";
        }

        var stage = state.Step.Kind == StepKind.Answer ? state.Step.Index : round.DesignStage;
        var point = SpokenQuestion.ListPoints(round, stage).ElementAt(check);
        return point.Model ?? point.Text;
    }
}
