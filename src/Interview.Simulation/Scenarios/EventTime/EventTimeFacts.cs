using System.Collections.Immutable;
using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.EventTime;

/// <summary>The facts and verdict of the <c>event-time</c> scenario.</summary>
internal static class EventTimeFacts
{
    public static void AddFacts(RunBuilder run, EventTimeModel model)
    {
        var noon = model.Minutes[0];
        run.Fact(EventTimeScenario.Shown, Number.ToFactValue(model.GetFinalCount(noon)), ShownStep(model, noon));
        run.Fact(EventTimeScenario.Misplaced, Number.ToFactValue(model.Misplaced), DelayedSteps(model));
        run.Fact(EventTimeScenario.Dropped, Number.ToFactValue(model.Dropped), DelayedSteps(model));
        run.Fact(
            EventTimeScenario.Results,
            Number.ToFactValue(model.Results),
            new FormulaStep("The first result, and one more for each play that corrects it.",
                $"1 + {model.Results - 1} = {model.Results}"));
        run.Fact(
            EventTimeScenario.Delay,
            Number.ToFactValue(model.DelaySeconds),
            new FormulaStep("From the end of 12:00 to its first result.", $"{model.DelaySeconds} s"));
        run.Fact(
            EventTimeScenario.Settled,
            Number.ToFactValue(model.SettledSeconds),
            new FormulaStep("From the end of 12:00 to its last result.", $"{model.SettledSeconds} s"));
        run.Verdict(EventTimeScenario.MinutesAreRight, model.Holds, Explain(model));
    }

    public static string Explain(EventTimeModel model) => model switch
    {
        { Holds: true } => "Every minute ends up with its 600 plays.",
        { Misplaced: > 0 } =>
            $"{ProseNumber.Of(model.Misplaced)} plays are counted in the wrong minute.",
        { Dropped: > 0 } => $"{ProseNumber.Of(model.Dropped)} plays came too late, and aren't counted.",
        _ => "The chart adds up all results for a minute, so a minute that was corrected shows too many plays.",
    };

    private static FormulaStep ShownStep(EventTimeModel model, PlayedMinute minute)
    {
        var first = ProseNumber.Of(model.FirstResult(minute));
        var shown = ProseNumber.Of(model.GetFinalCount(minute));
        return model.Results == 1
            ? new FormulaStep("The only result for 12:00.", shown)
            : new FormulaStep("The chart's total after combining the results for 12:00.", $"{first}, …, 600: {shown}");
    }

    private static ImmutableArray<FormulaStep> DelayedSteps(EventTimeModel model)
    {
        ImmutableArray<FormulaStep> steps =
        [
            .. model.Minutes.Where(minute => minute.Delayed > 0).Select(minute => new FormulaStep(
                $"The train was offline during {minute.Clock}. When its plays arrive, they {Fate(minute.Fate)}.",
                $"{EventTimeModel.Plays} x {minute.Delayed / EventTimeModel.Plays} s = {minute.Delayed}")),
        ];
        return steps.IsEmpty ? [new FormulaStep("The train is never offline.", "0")] : steps;
    }

    private static string Fate(PlayFate fate) => fate switch
    {
        PlayFate.InTime => "are in time",
        PlayFate.Corrections => "correct the result",
        PlayFate.Dropped => "are dropped",
        _ => "count in another minute",
    };
}
