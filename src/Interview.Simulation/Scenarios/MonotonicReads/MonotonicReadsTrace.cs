using System.Globalization;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.MonotonicReads;

/// <summary>Builds the trace of the ten reads, marking those that go backward.</summary>
internal static class MonotonicReadsTrace
{
    private const int Client = 0;
    private const long MicrosecondsPerSecond = 1_000_000;

    public static Trace Build(MonotonicReadsModel model)
    {
        var trace = new TraceBuilder(
            [new Lane("client", "client"), new Lane("A", "replica"), new Lane("B", "replica")]);
        var breachByRead = model.Verdict.Breaches.ToDictionary(breach => breach.Later);
        foreach (var (i, read) in model.Shown.Index())
        {
            trace.AtMicroseconds = read.Second * MicrosecondsPerSecond;
            var before = i == 0 ? read : model.Shown[i - 1];
            if (model.Routing == MonotonicReadsScenario.StickyFailover && read.Asked != before.Asked)
            {
                trace.Add(Lane(before.Asked), TraceEventKind.Crash, "A goes down, so reads go to B from now on.");
            }

            Read(trace, model, read);
            if (breachByRead.TryGetValue(i, out var breach))
            {
                trace.Add(
                    Client,
                    TraceEventKind.Violation,
                    $"The client saw {model.Shown[breach.Earlier].Value} and now sees {read.Value}: the count went "
                    + "backward.");
            }
        }

        return trace.Build();
    }

    private static void Read(TraceBuilder trace, MonotonicReadsModel model, CountRead read)
    {
        var asked = Name(read.Asked);
        var responder = Name(read.Answers);
        var sent = trace.Add(Client, TraceEventKind.Send, $"Second {read.Second}: the client asks {asked}.");
        if (read.Asked != read.Answers)
        {
            var count = read.Second - model.GetLag(read.Asked);
            trace.Receive(
                Lane(read.Asked), sent, $"{asked} is at {count}, behind what the client has seen.", CountChange(count));
            sent = trace.Add(Lane(read.Asked), TraceEventKind.Send, $"{asked} forwards the read to {responder}.");
        }

        trace.Receive(Lane(read.Answers), sent, $"{responder} looks up the count.", CountChange(read.Value));
        var answered = trace.Add(Lane(read.Answers), TraceEventKind.Send, $"{responder} answers {read.Value}.");
        trace.Receive(
            Client, answered, $"The client sees {read.Value}.", new StateChange("seen", CountChange(read.Value).Value));
        trace.SetData(new CountSeen(read.Value));
    }

    private static StateChange CountChange(int count) => new("count", count.ToString(CultureInfo.InvariantCulture));

    private static int Lane(int replica) => 1 + replica;

    private static string Name(int replica) => replica == 0 ? "A" : "B";
}
