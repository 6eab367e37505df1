using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Questions.Pictures;

/// <summary>A line of a sequence.</summary>
/// <param name="Places">The event's participant, or the message's sender and receiver.</param>
/// <param name="Words">What is sent or happens.</param>
/// <param name="IsLost">Whether it is a message that does not arrive.</param>
internal sealed record SequenceStep(ImmutableArray<string> Places, string Words, bool IsLost)
{
    /// <summary>Adds this step's events to a trace. For a message, only the send event has text.</summary>
    public void AddTo(TraceBuilder trace, ImmutableArray<string> places)
    {
        var lane = places.IndexOf(Places[0]);
        if (Places.Length != 2)
        {
            trace.Add(lane, Kind, Words);
            return;
        }

        var receiverLane = places.IndexOf(Places[1]);
        var sendEvent = trace.Add(lane, TraceEventKind.Send, IsLost ? $"{Words} (lost)" : Words);
        if (IsLost)
        {
            trace.Drop(receiverLane, sendEvent, "");
        }
        else
        {
            trace.Receive(receiverLane, sendEvent, "");
        }
    }

    private TraceEventKind Kind => Words.Split(' ')[0] switch
    {
        "crashes" => TraceEventKind.Crash,
        "restarts" => TraceEventKind.Restart,
        "pauses" => TraceEventKind.Pause,
        "resumes" => TraceEventKind.Resume,
        _ => TraceEventKind.Local,
    };
}
