using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.ReconnectStorm;

/// <summary>The facts and verdicts of the <c>reconnect-storm</c> scenario.</summary>
internal static class ReconnectStormFacts
{
    public const string NeverBack = "never back";

    public static void AddFacts(RunBuilder run, ReconnectStormModel model)
    {
        run.Fact(ReconnectStormScenario.Peak, Number.ToFactValue(model.Peak), PeakStep(model));
        run.Fact(ReconnectStormScenario.Overloaded, Number.ToFactValue(model.Overloaded), AdmittedStep(model));
        run.Fact(
            ReconnectStormScenario.Attempts,
            Number.ToFactValue(model.Attempts),
            new FormulaStep("Counted second by second.", SpokenFigure.Of(model.Attempts)));
        run.Fact(
            ReconnectStormScenario.Offline,
            model.OfflineSeconds is { } seconds ? Number.ToFactValue(seconds) : new WordValue(NeverBack),
            AdmittedStep(model));
        run.Fact(
            ReconnectStormScenario.Delay,
            Number.ToFactValue(model.DelaySeconds),
            model.IsDrained
                ? new FormulaStep(
                    "All phones, at half of the login service's capacity.",
                    $"{SpokenFigure.Of(model.Clients)} / {SpokenFigure.Of(model.Capacity / 2)}, rounded up = "
                    + SpokenFigure.Of(model.DelaySeconds))
                : new FormulaStep("The server doesn't wait.", "0"));
        run.Verdict(ReconnectStormScenario.BackInAMinute, model.IsBackInAMinute, OfflineReason(model));
        run.Verdict(ReconnectStormScenario.LoginKeepsUp, model.KeepsUp, PeakReason(model));
    }

    public static string OfflineReason(ReconnectStormModel model) => model.OfflineSeconds is { } seconds
        ? $"The last phone is back after {SpokenFigure.Count(seconds, "second")}."
        : $"After a minute, {SpokenFigure.Count(model.FirstMinute[^1].Left, "phone")} are still offline, and keep each "
            + "other out.";

    public static string PeakReason(ReconnectStormModel model) =>
        $"The busiest second has {SpokenFigure.Count(model.Peak, "attempt")}, and the login service can handle "
        + $"{SpokenFigure.Of(model.Capacity)}.";

    private static FormulaStep PeakStep(ReconnectStormModel model)
    {
        var (clients, peak) = (SpokenFigure.Of(model.Clients), SpokenFigure.Of(model.Peak));
        return model switch
        {
            { IsDrained: true } => new(
                "The server disconnects phones at half the login service's capacity.",
                $"min({clients}, {SpokenFigure.Of(model.Capacity)} / 2) = {peak}"),
            { IsSpread: true } => new(
                "The phones are spread over the first round.",
                $"{clients} / {model.FirstRound}, rounded up = {peak}"),
            _ => new("All phones try in the same second.", peak),
        };
    }

    /// <summary>Explains how many logins succeed in the busiest second.</summary>
    private static FormulaStep AdmittedStep(ReconnectStormModel model) => model.KeepsUp
        ? new FormulaStep(
            "Each second, all phones that try get in.",
            $"{SpokenFigure.Of(model.Peak)} <= {SpokenFigure.Of(model.Capacity)}")
        : new FormulaStep(
            "Rejecting a login takes work, too. This is how many succeed in the busiest second.",
            $"{SpokenFigure.Of(model.CountAdmitted(model.Peak))} of {SpokenFigure.Of(model.Peak)}");
}
