using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.ArrivalOrder;

/// <summary>Builds the trace of events that are sent in sequence and arrive in a given order.</summary>
internal static class ArrivalTrace
{
    private const int Phone = 0;
    private const int Tablet = 1;
    private const int Store = 2;

    public static Trace Build(ArrivalModel model, ArrivalResult result)
    {
        var trace = new TraceBuilder(
            [new Lane("phone", "client"), new Lane("tablet", "second device"), new Lane("store", "server")]);
        var sent = new int[model.Events + 1];
        for (var number = 1; number <= model.Events; number++)
        {
            var (lane, name) = number == model.Device ? (Tablet, "tablet") : (Phone, "phone");
            sent[number] = trace.Add(
                lane,
                TraceEventKind.Send,
                $"The {name} sends event {number}, with the sequence number {number} and the stamp "
                + $"{model.FormatTimestamp(number)}.");
            trace.Name($"sends event {number}");
        }

        var kept = 0;
        foreach (var number in result.Order)
        {
            kept = Arrive(trace, model, sent[number], number, kept);
        }

        if (result.Final != model.Events)
        {
            trace.Add(
                Store,
                TraceEventKind.Violation,
                $"The store ends with event {result.Final}, although event {model.Events} is the newest.");
        }

        return trace.Build();
    }

    private static int Arrive(TraceBuilder trace, ArrivalModel model, int sendEvent, int number, int kept)
    {
        if (model.Replaces(number, kept))
        {
            var change = new StateChange("state", $"event {number}");
            trace.Receive(Store, sendEvent, $"Event {number} arrives and is applied.", change);
            return number;
        }

        var why = string.Equals(model.Store, ArrivalOrderScenario.WallClock, StringComparison.Ordinal)
            ? $"its stamp {model.FormatTimestamp(number)} is not above {model.FormatTimestamp(kept)}"
            : $"its number {number} is not above {kept}";
        trace.Receive(Store, sendEvent, $"Event {number} arrives and is ignored: {why}.");
        trace.Name($"ignores event {number}");
        return kept;
    }
}
