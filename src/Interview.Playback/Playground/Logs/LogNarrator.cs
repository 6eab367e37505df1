using Interview.Playback.Drawing;
using Interview.Playback.Stage;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Playground.Logs;

/// <summary>
/// Narrates a log excerpt on the stage: one lane per process, and an arrow wherever a clock learns of new events.
/// </summary>
public static class LogNarrator
{
    /// <summary>The most events that leave room for their numbers, even on a phone.</summary>
    private const int MaxNumberedEvents = 16;

    public static StagedRun Narrate(LogReport report)
    {
        var trace = report.Whole;
        var part = report.Part;
        var events = trace.Events.Slice(part.First, part.Count);
        var opening = new Moment(
            part.IsWhole
                ? "Your log, event by event."
                : $"Your log, from event {TryPageText.FormatNumber(part.First + 1)}.",
            "Each event comes after all the events that its clock counts.",
            [],
            IsKept: null,
            Event: null);
        var closing = new Moment(
            part.IsLast ? "The log ends here." : "This part ends here. Choose Later for the next one.",
            "Each process counts its events without a gap, and no clock counts an event that's missing.",
            [],
            IsKept: true,
            Event: null);
        var situation = new Situation(
            "Your log",
            "",
            [],
            [opening, .. events.Select((traceEvent, index) => NarrateEvent(trace, traceEvent, index)), closing]);
        return new StagedRun("The clocks are consistent", situation) { Picture = Draw(trace, part) };
    }

    private static Moment NarrateEvent(Trace trace, TraceEvent traceEvent, int index)
    {
        var why = $"Event {TryPageText.FormatNumber(traceEvent.Stamp[traceEvent.Lane])} of {GetHost(traceEvent)}.";
        if (traceEvent.Cause is { } cause)
        {
            var sent = trace.Events[cause];
            why += $" It has heard from {GetHost(sent)}: “{TryPageText.Truncate(sent.Text, 70)}”";
        }

        var happens = traceEvent.Text.Length > 0
            ? TryPageText.Truncate(traceEvent.Text, 110)
            : "The log has no text for this event.";
        return new Moment(happens, why, [], IsKept: null, index);

        string GetHost(TraceEvent logged) => TryPageText.Truncate(trace.Lanes[logged.Lane].Id, 30);
    }

    /// <summary>An event's time is its step. Messages sent before the excerpt enter from the left edge.</summary>
    private static LanesScene Draw(Trace trace, Excerpt part)
    {
        var events = trace.Events.Slice(part.First, part.Count);
        var senders = events.Select(traceEvent => traceEvent.Cause).OfType<int>().Select(cause => trace.Events[cause]);
        var aliases = new NodeAliases(
            events.Concat(senders).Select(traceEvent => trace.Lanes[traceEvent.Lane].Id),
            NodeAliases.MaxLanes,
            "Others");
        int GetLane(TraceEvent traceEvent) => aliases.GetIndex(trace.Lanes[traceEvent.Lane].Id);

        var picture = new LanesScene(aliases.Nodes) { End = events.Length + 1 };
        foreach (var (index, traceEvent) in events.Index())
        {
            var number = events.Length <= MaxNumberedEvents ? $"{traceEvent.Stamp[traceEvent.Lane]}" : "";
            var lane = GetLane(traceEvent);
            picture.Marks.Add(new(lane, index + 1, number, Hue: lane));
            if (traceEvent.Cause is not { } cause)
            {
                continue;
            }

            var senderLane = GetLane(trace.Events[cause]);
            if (senderLane != lane)
            {
                picture.Arrows.Add(new(senderLane, lane, Math.Max(0, cause - part.First + 1), index + 1));
            }
        }

        return picture;
    }
}
