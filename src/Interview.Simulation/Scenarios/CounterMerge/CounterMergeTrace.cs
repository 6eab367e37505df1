using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.CounterMerge;

/// <summary>Builds the trace of both replicas' increments and merges.</summary>
internal static class CounterMergeTrace
{
    private const int A = 0;
    private const int B = 1;

    public static Trace Build(CounterMergeModel model)
    {
        var trace = new TraceBuilder([new Lane("A", "replica"), new Lane("B", "replica")]);
        trace.Add(A, TraceEventKind.Local, $"A adds {model.AddedByA}.", Shows(model.ValuesOfA[0]));
        trace.Add(B, TraceEventKind.Local, $"B adds {model.AddedByB}.", Shows(model.ValuesOfB[0]));
        var sentByA = ProseNumber.Of(model.ValuesOfA[0]);
        var sentByB = ProseNumber.Of(model.ValuesOfB[0]);
        var fromA = trace.Add(A, TraceEventKind.Send, $"A sends its state, which shows {sentByA}.");
        var fromB = trace.Add(B, TraceEventKind.Send, $"B sends its state, which shows {sentByB}.");
        for (var time = 1; time <= model.Repeats; time++)
        {
            var again = time == 1 ? string.Empty : " again, from a duplicate message";
            trace.Receive(A, fromB, $"A merges in the state from B{again}.", Shows(model.ValuesOfA[time]));
            trace.Receive(B, fromA, $"B merges in the state from A{again}.", Shows(model.ValuesOfB[time]));
        }

        CheckCount(trace, A, "A", model.A, model.Expected);
        CheckCount(trace, B, "B", model.B, model.Expected);
        return trace.Build();
    }

    private static void CheckCount(TraceBuilder trace, int lane, string replica, long shown, long expected)
    {
        if (shown == expected)
        {
            return;
        }

        var shows = $"{replica} shows {ProseNumber.Of(shown)}";
        var difference = ProseNumber.Of(Math.Abs(shown - expected));
        if (shown < expected)
        {
            var verb = expected - shown == 1 ? "is" : "are";
            trace.Add(lane, TraceEventKind.Violation, $"{shows}: {difference} of the increments {verb} lost.");
        }
        else
        {
            trace.Add(lane, TraceEventKind.Violation, $"{shows}: that is {difference} more than was ever added.");
        }
    }

    private static StateChange Shows(long value) => new("value", ProseNumber.Of(value));
}
