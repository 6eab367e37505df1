using System.Collections.Immutable;

namespace Interview.Simulation.Traces;

/// <summary>Adds pairs of send and receive events to a trace.</summary>
internal static class TraceMessages
{
    /// <summary>Adds a send event followed immediately by its receive event.</summary>
    /// <param name="from">The index of the lane that sends.</param>
    /// <param name="to">The index of the lane that receives.</param>
    /// <param name="sending">The text of the send event.</param>
    /// <param name="receipt">The text of the receive event.</param>
    /// <param name="changes">The receiver's state variables that the message changes.</param>
    /// <returns>The index of the receive event.</returns>
    public static int Deliver(
        this TraceBuilder trace,
        int from,
        int to,
        string sending,
        string receipt,
        params ImmutableArray<StateChange> changes)
    {
        var sent = trace.Add(from, TraceEventKind.Send, sending);
        return trace.Receive(to, sent, receipt, changes);
    }
}
