using System.Collections.Frozen;
using Interview.Simulation.Traces;

namespace Interview.Playback.SpaceTime;

/// <summary>The diagram symbol for a kind of event. The shape identifies the kind, and color is redundant.</summary>
/// <param name="Name">The class of the mark.</param>
/// <param name="Word">What the mark means.</param>
/// <param name="Shape">Path commands, relative to the point of the event.</param>
public sealed record EventMark(string Name, string Word, string Shape)
{
    private static readonly FrozenDictionary<TraceEventKind, EventMark> All =
        new Dictionary<TraceEventKind, EventMark>
        {
            [TraceEventKind.Local] = new("local", "a local step", BuildCircle(3)),
            [TraceEventKind.Send] = new("send", "sends a message", BuildCircle(4)),
            [TraceEventKind.Receive] = new("receive", "gets a message", BuildCircle(4.5)),
            [TraceEventKind.Timer] = new("timer", "a timer fires", $"{BuildCircle(6)}m0-4v4h3"),
            [TraceEventKind.Crash] = new("crash", "crashes", "m-5-5l10 10m0-10l-10 10"),
            [TraceEventKind.Restart] = new("restart", "restarts after a crash", "m-5.5 4.5h11l-5.5-10z"),
            [TraceEventKind.Pause] = new("pause", "pauses", "m-3-5v10m6-10v10"),
            [TraceEventKind.Resume] = new("resume", "resumes after a pause", "m-4-5.5v11l9-5.5z"),
            [TraceEventKind.Partition] = new("cut", "links are cut", "m-7 3l3-6l4 6l3-6l4 6"),
            [TraceEventKind.Heal] = new("heal", "links are restored", "m-7 0h14"),
            [TraceEventKind.Invoke] = new("invoke", "begins an operation", "m-5-4h10l-5 8z"),
            [TraceEventKind.Return] = new("return", "ends an operation", "m-5-5h10v10h-10z"),
            [TraceEventKind.Violation] = new("violation", "breaks an invariant", "m0-9l9 9l-9 9l-9-9zm0 4v5m0 2v1.5"),
        }.ToFrozenDictionary();

    /// <summary>
    /// Returns the mark for an event kind, or null for a dropped message, whose cross is on its arrow.
    /// </summary>
    public static EventMark? Of(TraceEventKind kind) => All.GetValueOrDefault(kind);

    private static string BuildCircle(double radius) => FormattableString.Invariant(
        $"m{-radius} 0a{radius} {radius} 0 1 0 {2 * radius} 0a{radius} {radius} 0 1 0 {-2 * radius} 0m{radius} 0");
}
