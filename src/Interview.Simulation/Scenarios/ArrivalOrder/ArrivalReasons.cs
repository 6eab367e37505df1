using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.ArrivalOrder;

/// <summary>Explanations of the results of the <c>arrival-order</c> scenario.</summary>
internal static class ArrivalReasons
{
    public static FormulaStep Orders(ArrivalModel model, int orders) => model.IsOffline
        ? new FormulaStep("Orderings of all events but the one that comes last", $"({model.Events} - 1)! = {orders}")
        : new FormulaStep("Orderings of all events", $"{model.Events}! = {orders}");

    public static FormulaStep Right(ArrivalModel model, int right, int orders) => model switch
    {
        { Store: ArrivalOrderScenario.LastArrival, IsOffline: false } => new FormulaStep(
            "The newest event comes last, the others in any order", $"({model.Events} - 1)! = {right}"),
        { Store: ArrivalOrderScenario.LastArrival } => new FormulaStep(
            $"Event {model.Device} always comes last, and event {model.Events} is the newest",
            $"{right} of {orders}"),
        { Store: ArrivalOrderScenario.SequenceGuard } => new FormulaStep(
            "The latest event has the highest sequence number, so it wins whenever it arrives", $"{right} of {orders}"),
        _ => new FormulaStep(
            $"The latest event is stamped {model.FormatTimestamp(model.Events)}, and the second device's is stamped "
            + $"{model.FormatTimestamp(model.Device)}; every ordering is simulated",
            $"{right} of {orders}"),
    };

    public static string Verdict(ArrivalModel model, ArrivalResult[] results, int right)
    {
        var wrong = results.FirstOrDefault(result => result.Final != model.Events);
        var all = results.Length == 1 ? "The only arrival order ends" : $"All {results.Length} arrival orders end";
        if (wrong is null)
        {
            return $"{all} with event {model.Events}, the newest.";
        }

        return $"Of {ProseNumber.Count(results.Length, "arrival order")}, {right} {(right == 1 ? "ends" : "end")} with "
            + $"event {model.Events}, the newest; "
            + $"{string.Join(", ", wrong.Order)} ends with event {wrong.Final}.";
    }
}
