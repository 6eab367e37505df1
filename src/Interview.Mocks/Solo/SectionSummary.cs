using Interview.Mocks.Designs;
using Interview.Playback.Formatting;

namespace Interview.Mocks.Solo;

/// <summary>A row of a solo round's report: one of the five steps, or one drill.</summary>
/// <param name="Opens">The step that the row links to, or null if nothing was answered in it.</param>
internal sealed record SectionSummary(string Name, SoloScore Score, string Text, SoloStep? Opens)
{
    public static IEnumerable<SectionSummary> List(SoloRound solo)
    {
        var steps = solo.Steps.Where(state => state.Step.Kind is not (StepKind.Brief or StepKind.Chat));
        foreach (var group in steps.GroupBy(GetName, StringComparer.Ordinal))
        {
            var opens = group.FirstOrDefault(CanReopen)?.Step;
            var text = opens is null && group.First().Step.Kind != StepKind.Sketch ? "Skipped." : Describe([.. group]);
            yield return new SectionSummary(group.Key, new SoloScore(group), text, opens);
        }
    }

    /// <summary>Whether the report can show a step again. A skipped one keeps its answer for a redo.</summary>
    public static bool CanReopen(StepState state) => state.Step.Kind == StepKind.Compare
        ? state.IsFinished
        : state.Events.Any(stepEvent => stepEvent is not StepFinished);

    public static string GetName(StepState state) =>
        state.Solo.Plan.Mode == SoloMode.Drills ? new DrillStep(state).Title : state.Section;

    private static string Describe(List<StepState> steps) => steps[0].Step.Kind switch
    {
        StepKind.Clarify => DescribeQuestions(new ClarifyStep(steps[0].Solo)),
        StepKind.Estimate => DescribeEstimates(new EstimateStep(steps[0])),
        StepKind.Design => DescribeRuns(new DesignStep(steps[0])),
        StepKind.Sketch => $"This mock has no run. {DescribeChecks(steps[1..], "point")}".TrimEnd(),
        StepKind.Answer => DescribeChecks(steps, "point"),
        StepKind.Dive => DescribeChecks(steps, "model answer"),
        _ => DescribeDrills(steps),
    };

    private static string DescribeQuestions(ClarifyStep clarify)
    {
        if (clarify.Missed.Count == 0)
        {
            return "You found every key fact.";
        }

        return $"Also worth asking: {string.Join("; ", clarify.Missed.Select(fact => fact.Means))}.";
    }

    private static string DescribeEstimates(EstimateStep step)
    {
        var missed = step.Rows.Where(row => !row.Given.IsRight).Select(row => row.Number.Of).ToList();
        return missed.Count == 0 ? "Every estimate was in range." : $"Missed: {string.Join(", ", missed)}.";
    }

    private static string DescribeRuns(DesignStep design)
    {
        if (design.FirstTry is not { } first)
        {
            return design.Runs is [.., var last]
                ? $"{last.Summary} We couldn't judge the drawing, so it earns nothing, but it isn't a miss."
                : "You didn't run it.";
        }

        if (first.Outcome == DrawingOutcome.Fails && design.Runs[^1].Outcome == DrawingOutcome.Fits)
        {
            return $"{first.Summary} You fixed that.";
        }

        var isCorrected = design.Runs.Any(run => run.IsCorrected);
        return isCorrected ? $"{first.Summary} That goes by what you told us about your drawing." : first.Summary;
    }

    private static string DescribeChecks(List<StepState> steps, string noun)
    {
        var total = steps.Where(CanReopen).Sum(state => new OpenStep(state).ModelAnswers.Length);
        var count = steps.Sum(state => state.Checks.Length);
        return total == 0 ? "" : $"By your own check, you covered {count} of {Numbers.Pluralize(total, noun)}.";
    }

    private static string DescribeDrills(List<StepState> steps)
    {
        var predictions = new SoloScore(steps.Where(state => state.Step.Kind == StepKind.Prediction));
        var fixes = new SoloScore(steps.Where(state => state.Step.Kind == StepKind.Fix));
        if (steps is [{ Step.Kind: StepKind.Prediction }, { Step.Kind: StepKind.Fix } fix] && CanReopen(fix))
        {
            return $"The fix: {new DrillStep(fix).RightOption}.";
        }

        var sentences = new List<string>();
        if (predictions.Total > 0)
        {
            sentences.Add($"Predictions: {predictions.Right} of {predictions.Total}.");
        }

        if (fixes.Total > 0)
        {
            sentences.Add($"Fixes: {fixes.Right} of {fixes.Total}.");
        }

        return string.Join(' ', sentences);
    }
}
