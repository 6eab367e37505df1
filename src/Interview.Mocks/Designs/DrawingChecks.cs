using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Designs;

/// <summary>Proves that a session's run tells the tempting design from the worked one, as a user draws them.</summary>
public static class DrawingChecks
{
    public static IEnumerable<Fault> FindFaults(QuestionBank bank) =>
        from mock in bank.Mocks
        where mock.Workload?.Tempting is { Drawing.Count: > 0 }
        from problem in ListProblems(bank, mock)
        select new Fault(
            MockSource.MockPath(mock.Slug), mock.Workload!.Line, problem, "Correct the drawing or the flows' words.");

    /// <summary>Runs a drawing, and confirms how we read its plain databases and its unnamed requests.</summary>
    internal static DrawingRun Run(QuestionBank bank, MockInterview mock, string drawing)
    {
        var drawn = DrawingRun.Create(bank, mock, drawing).Drawn;
        var fields = drawn.Model.Paths.Where(path => path.Home is not null && drawn.Undrawn.Contains(path.Flow))
            .Select(path => (Name: DrawingFields.GetHomeField(path.Flow), Value: DrawingFields.FormatHome(path.Home!)))
            .Concat(drawn.Unstated.Select(box =>
                (Name: DrawingFields.GetKindField(box), Value: DrawingFields.FormatKind(box))))
            .Select(field => KeyValuePair.Create(DrawingFields.Prefix + field.Name, field.Value));
        return DrawingRun.Create(bank, mock, DrawingFields.Apply(drawing, fields));
    }

    internal static IEnumerable<string> ListProblems(QuestionBank bank, MockInterview mock)
    {
        var tempting = mock.Workload!.Tempting!;
        var answer = tempting.Choice ?? mock.Workload.Worked.Choice ?? MockWorkload.FifoAnswer;
        var wrong = Run(bank, mock, BoardWriter.Write(tempting.Drawing, answer));
        if (!wrong.Flows.Any(result => result.Fault?.Rule == tempting.Rule && result.Path!.Flow.Id == tempting.Flow))
        {
            yield return $"The tempting drawing's flow \"{tempting.Flow}\" doesn't fail the rule {tempting.Rule}. "
                + wrong.Summary;
        }

        var worked = Run(bank, mock, BoardWriter.WriteWorkedDesign(mock.Workload));
        if (worked.Outcome == DrawingOutcome.Fails)
        {
            yield return $"The worked design fails when it's drawn. {worked.Summary}";
        }
    }
}
