using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.SchemaChange;

/// <summary>The facts and verdict of the <c>schema-change</c> scenario.</summary>
internal static class SchemaChangeFacts
{
    public const string Never = "never";

    public static void AddFacts(RunBuilder run, SchemaChangeModel model)
    {
        var worst = model.Worst;
        run.Fact(
            SchemaChangeScenario.Waiting,
            Number.ToFactValue(worst.Waiting),
            new FormulaStep(
                "All requests that arrive during the attempt with the longest queue.",
                $"{ProseNumber.Of(worst.Rate)} a second from {Seconds(worst.StartMs)} to {Seconds(worst.EndMs)} = "
                + ProseNumber.Of(worst.Waiting)));
        run.Fact(
            SchemaChangeScenario.LongestWait,
            Number.ToFactValue(model.Longest, 1),
            new FormulaStep("The first queued request waits until the queue clears.", FormatDuration(model.Longest)));
        run.Fact(
            SchemaChangeScenario.Delayed,
            Number.ToFactValue(model.Delayed),
            new FormulaStep("The queued requests, summed over all attempts.", ProseNumber.Of(model.Delayed)));
        run.Fact(
            SchemaChangeScenario.Tries,
            Number.ToFactValue(model.Changes * model.Tries.Length),
            new FormulaStep(
                "Attempts per change, times the number of changes.", $"{model.Changes} x {model.Tries.Length}"));
        run.Fact(
            SchemaChangeScenario.LockAfter,
            Number.ToFactValue(model.LockAfter, 1),
            new FormulaStep(
                "The first attempt that's still waiting when the report finishes.", FormatDuration(model.LockAfter)));
        run.Fact(
            SchemaChangeScenario.NoConnectionAfter,
            model.NoConnectionAfter is { } seconds ? Number.ToFactValue(seconds, 2) : new WordValue(Never),
            new FormulaStep(
                "Each request that waits keeps a connection.",
                $"{ProseNumber.Of(model.Connections)} connections, {ProseNumber.Of(worst.Rate)} requests a second"));
        run.Verdict(SchemaChangeScenario.NoLongWait, model.Holds, Explain(model));
    }

    public static string Explain(SchemaChangeModel model) => model.Longest.Numerator.IsZero
        ? "No request has to wait."
        : $"The longest wait is {FormatDuration(model.Longest)}, and the limit is 1 second.";

    private static string FormatDuration(Fraction seconds) =>
        seconds.Numerator == seconds.Denominator ? "1 second" : $"{ProseNumber.Of(seconds.ToDouble(), 2)} seconds";

    private static string Seconds(long milliseconds) => $"{ProseNumber.Of(milliseconds / 1000.0, 3)} s";
}
