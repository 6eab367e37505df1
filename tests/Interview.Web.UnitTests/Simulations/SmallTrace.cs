using Interview.Simulation.Traces;

namespace Interview.Web.UnitTests.Simulations;

/// <summary>A fixed trace with one event of each kind.</summary>
internal static class SmallTrace
{
    /// <summary>The message that's still in flight.</summary>
    public const int InFlight = 6;

    /// <summary>P asks Q, who tells R; but R is down. Q answers, and P does not wait for it.</summary>
    public static Trace Of()
    {
        var trace = new TraceBuilder([new("P", "client"), new("Q", "server"), new("R", "server")]);
        trace.Add(0, TraceEventKind.Send, "P asks Q.");
        trace.Receive(1, 0, "Q hears P.", new StateChange("heard", "P"));
        trace.Add(1, TraceEventKind.Send, "Q tells R.");
        trace.Add(2, TraceEventKind.Crash, "R crashes.");
        trace.Drop(2, 2, "The word of Q is lost.");
        trace.Add(2, TraceEventKind.Restart, "R is back.");
        trace.Add(1, TraceEventKind.Send, "Q answers P.");
        trace.Add(0, TraceEventKind.Violation, "P has given up.");
        return trace.Build();
    }
}
