using Interview.Playback.Drawing;
using Interview.Playback.Stage;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Playground.Logs;

/// <summary>
/// Narrates a log excerpt on the stage: one lane per process, and an arrow wherever a clock learns of new events.
/// </summary>
internal static class LogNarrator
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
            [opening, .. events.Select((traceEvent, place) => NarrateEvent(trace, traceEvent, place)), closing]);
        return new StagedRun("The clocks are consistent", situation, Guess: null) { Picture = Draw(trace, part) };
    }

    private static Moment NarrateEvent(Trace trace, TraceEvent traceEvent, int place)
    {
        string GetHost(TraceEvent each) => TryPageText.Truncate(trace.Lanes[each.Lane].Id, 30);

        var heard = traceEvent.Cause is { } cause
            ? $" It has heard from {GetHost(trace.Events[cause])}: "
                + $"“{TryPageText.Truncate(trace.Events[cause].Text, 70)}”"
            : "";
        return new Moment(
            traceEvent.Text.Length > 0
                ? TryPageText.Truncate(traceEvent.Text, 110)
                : "The log has no text for this event.",
            $"Event {TryPageText.FormatNumber(traceEvent.Stamp[traceEvent.Lane])} of {GetHost(traceEvent)}.{heard}",
            [],
            IsKept: null,
            place);
    }

    /// <summary>An event's time is its step. Messages sent before the excerpt enter from the left edge.</summary>
    private static LanesScene Draw(Trace trace, Excerpt part)
    {
        var events = trace.Events.Slice(part.First, part.Count);
        var senders = events.Select(traceEvent => traceEvent.Cause).OfType<int>().Select(cause => trace.Events[cause]);
        var cast = new NodeAliases(
            events.Concat(senders).Select(traceEvent => trace.Lanes[traceEvent.Lane].Id),
            NodeAliases.MaxLanes,
            "Others");
        int GetLane(TraceEvent traceEvent) => cast.GetIndex(trace.Lanes[traceEvent.Lane].Id);

        var picture = new LanesScene(cast.Nodes) { End = events.Length + 1 };
        foreach (var (place, traceEvent) in events.Index())
        {
            var number = events.Length <= MaxNumberedEvents ? $"{traceEvent.Stamp[traceEvent.Lane]}" : "";
            picture.Marks.Add(new(GetLane(traceEvent), place + 1, number, Hue: GetLane(traceEvent)));
            if (traceEvent.Cause is { } cause
                && GetLane(trace.Events[cause]) is var sender
                && sender != GetLane(traceEvent))
            {
                picture.Arrows.Add(new(sender, GetLane(traceEvent), Math.Max(0, cause - part.First + 1), place + 1));
            }
        }

        return picture;
    }
}
