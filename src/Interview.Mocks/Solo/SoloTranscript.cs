namespace Interview.Mocks.Solo;

/// <summary>A round as questions and answers, for readers who weren't there: a model, or a shared report.</summary>
internal static class SoloTranscript
{
    public static IEnumerable<(string Question, string Answer)> List(SoloRound solo) =>
        solo.Steps.Where(SectionSummary.CanReopen).SelectMany(List);

    private static IEnumerable<(string, string)> List(StepState state) => state.Step.Kind switch
    {
        StepKind.Clarify => ListQuestions(new ClarifyStep(state.Solo)),
        StepKind.Estimate => new EstimateStep(state).Rows
            .Select(row => (EstimateStep.GetLabel(row.Number), Describe(row.Given.Text, row.Given.IsRight))),
        StepKind.Design =>
            [("Runs of the drawing", string.Join('\n', new DesignStep(state).Runs.Select(run => run.Summary)))],
        StepKind.Prediction or StepKind.Fix => [DescribeDrill(new DrillStep(state), state.Step.Kind)],
        _ => ListAnswers(new OpenStep(state)),
    };

    private static IEnumerable<(string, string)> ListQuestions(ClarifyStep clarify)
    {
        var lines = clarify.Questions.Select(question =>
            question.Reply.Length == 0 ? question.Text : $"{question.Text} ({question.Reply})");
        return [("Questions about the task", string.Join('\n', lines.DefaultIfEmpty("None.")))];
    }

    private static IEnumerable<(string, string)> ListAnswers(OpenStep step) => step.Answers.Select((answer, turn) =>
        (turn == 0 ? step.Question : step.FollowUp!, answer.Length > 0 ? answer : "(Nothing was typed.)"));

    private static (string, string) DescribeDrill(DrillStep drill, StepKind kind)
    {
        var question = kind == StepKind.Prediction ? drill.Prediction.Ask : "How would you fix it?";
        var first = drill.Tries.FirstOrDefault()?.Text ?? "";
        return ($"{drill.Title} {question}", Describe(first, drill.IsRightOnFirstTry));
    }

    private static string Describe(string answer, bool isRight)
    {
        if (answer.Length == 0)
        {
            return "(Skipped.)";
        }

        return isRight ? $"{answer} (right)" : $"{answer} (wrong)";
    }
}
