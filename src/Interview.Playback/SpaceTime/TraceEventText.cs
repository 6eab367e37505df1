using System.Globalization;
using Interview.Simulation.Traces;

namespace Interview.Playback.SpaceTime;

/// <summary>Formats a trace event as text.</summary>
public static class TraceEventText
{
    private const decimal MicrosecondsInSecond = 1_000_000;

    /// <summary>The event's time, such as <c>0.25 s</c>, or empty if it has none.</summary>
    public static string FormatTime(TraceEvent traceEvent) => traceEvent.AtMicroseconds is { } time
        ? string.Create(CultureInfo.InvariantCulture, $"{time / MicrosecondsInSecond:0.######} s")
        : "";

    /// <summary>The event's sentence. Violations are labeled explicitly, since a mark alone is easy to miss.</summary>
    public static string Describe(TraceEvent traceEvent)
    {
        // The sentence for a broken property already says that it's broken.
        var needsLabel = traceEvent is { Kind: TraceEventKind.Violation, Data: not BrokenProperty };
        return needsLabel ? $"Broken: {traceEvent.Text}" : traceEvent.Text;
    }

    /// <summary>Formats an event's vector clock, such as <c>[1,0,2]</c>.</summary>
    public static string FormatStamp(TraceEvent traceEvent) => $"[{string.Join(',', traceEvent.Stamp)}]";
}
