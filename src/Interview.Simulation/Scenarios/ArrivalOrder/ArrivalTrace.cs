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
                $"The {name} sends event {number}, with the sequence number {number} and the timestamp "
                + $"{model.FormatTimestamp(number)}.");
            trace.Name($"sends event {number}");
            trace.SetData(new ArrivalEvent(number) { TimestampSeconds = (double)model.Clock(number) });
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
            trace.SetData(new ArrivalEvent(number));
            return number;
        }

        var why = string.Equals(model.Store, ArrivalOrderScenario.WallClock, StringComparison.Ordinal)
            ? $"its timestamp {model.FormatTimestamp(number)} isn't greater than {model.FormatTimestamp(kept)}"
            : $"its number {number} isn't greater than {kept}";
        trace.Receive(Store, sendEvent, $"Event {number} arrives and is ignored: {why}.");
        trace.Name($"ignores event {number}");
        trace.SetData(new ArrivalEvent(number) { IsIgnored = true });
        return kept;
    }
}
