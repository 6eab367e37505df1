using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Playback.SpaceTime;

/// <summary>A mark or a line of the diagram, and what it means.</summary>
/// <param name="Name">Its class.</param>
/// <param name="Word">What it means.</param>
/// <param name="Shape">Path data around the point (0, 0), 28 wide and 20 high at most.</param>
public sealed record LegendMark(string Name, string Word, string Shape)
{
    private static readonly (TraceEventKind Kind, LegendMark Mark)[] Lines =
    [
        (TraceEventKind.Receive, new("message", "a message that arrives", "M-13 0H12m-6-4l6 4l-6 4")),
        (TraceEventKind.Drop, new("lost", "a message that is lost", "M-13 0h5m3 0h5m4-4.5l9 9m0-9l-9 9")),
        (TraceEventKind.Crash, new("down", "down until it restarts", "M0-10v20")),
    ];

    private static readonly LegendMark InFlight = new(
        "under-way", "a message in flight", "M-13 0H4a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0");

    /// <summary>The marks in a run's diagram, in a fixed order. Unused marks are omitted.</summary>
    public static ImmutableArray<LegendMark> ListForTrace(Trace trace)
    {
        var kinds = trace.Events.Select(traceEvent => traceEvent.Kind).ToHashSet();
        var marks = kinds.Order()
            .Select(EventMark.Of)
            .OfType<EventMark>()
            .Select(mark => new LegendMark(mark.Name, mark.Word, $"M0 0{mark.Shape}"))
            .ToList();
        marks.AddRange(Lines.Where(line => kinds.Contains(line.Kind)).Select(line => line.Mark));
        if (HasMessageInFlight(trace))
        {
            marks.Add(InFlight);
        }

        return [.. marks];
    }

    private static bool HasMessageInFlight(Trace trace)
    {
        var ended = trace.Events.Select(traceEvent => traceEvent.Cause).ToHashSet();
        return trace.Events.Index()
            .Any(entry => entry.Item.Kind == TraceEventKind.Send && !ended.Contains(entry.Index));
    }
}
