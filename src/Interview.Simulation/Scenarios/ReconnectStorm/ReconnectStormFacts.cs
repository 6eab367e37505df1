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
            new FormulaStep("Counted second by second.", ProseNumber.Of(model.Attempts)));
        run.Fact(
            ReconnectStormScenario.Offline,
            model.OfflineSeconds is { } seconds ? Number.ToFactValue(seconds) : new WordValue(NeverBack),
            AdmittedStep(model));
        run.Fact(ReconnectStormScenario.Delay, Number.ToFactValue(model.DelaySeconds), DelayStep(model));
        run.Verdict(ReconnectStormScenario.BackInAMinute, model.IsBackInAMinute, OfflineReason(model));
        run.Verdict(ReconnectStormScenario.LoginKeepsUp, model.KeepsUp, PeakReason(model));
    }

    public static string OfflineReason(ReconnectStormModel model)
    {
        if (model.OfflineSeconds is { } seconds)
        {
            return $"The last phone is back after {ProseNumber.Count(seconds, "second")}.";
        }

        var phones = ProseNumber.Count(model.FirstMinute[^1].Left, "phone");
        return $"After a minute, {phones} are still offline, and keep crowding each other out.";
    }

    public static string PeakReason(ReconnectStormModel model) =>
        $"The busiest second has {ProseNumber.Count(model.Peak, "attempt")}, and the login service can handle "
        + $"{ProseNumber.Of(model.Capacity)}.";

    private static FormulaStep DelayStep(ReconnectStormModel model)
    {
        if (!model.IsDrained)
        {
            return new FormulaStep("The server doesn't wait.", "0");
        }

        return new FormulaStep(
            "All phones, at half of the login service's capacity.",
            $"{ProseNumber.Of(model.Clients)} / {ProseNumber.Of(model.Capacity / 2)}, rounded up = "
            + ProseNumber.Of(model.DelaySeconds));
    }

    private static FormulaStep PeakStep(ReconnectStormModel model)
    {
        var clients = ProseNumber.Of(model.Clients);
        var peak = ProseNumber.Of(model.Peak);
        return model switch
        {
            { IsDrained: true } => new(
                "The server disconnects phones at half the login service's capacity.",
                $"min({clients}, {ProseNumber.Of(model.Capacity)} / 2) = {peak}"),
            { IsSpread: true } => new(
                "The phones are spread over the first round.",
                $"{clients} / {model.FirstRound}, rounded up = {peak}"),
            _ => new("All phones try in the same second.", peak),
        };
    }

    /// <summary>Explains how many logins succeed in the busiest second.</summary>
    private static FormulaStep AdmittedStep(ReconnectStormModel model)
    {
        if (model.KeepsUp)
        {
            return new FormulaStep(
                "Each second, all phones that try get in.",
                $"{ProseNumber.Of(model.Peak)} <= {ProseNumber.Of(model.Capacity)}");
        }

        return new FormulaStep(
            "Rejecting a login takes work, too. This is how many succeed in the busiest second.",
            $"{ProseNumber.Of(model.CountAdmitted(model.Peak))} of {ProseNumber.Of(model.Peak)}");
    }
}
