using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators;

/// <summary>A trace event, with convenience accessors for narrators.</summary>
/// <param name="Number">The zero-based index in the trace.</param>
/// <param name="Lane">The id of its lane.</param>
public sealed partial record RunEvent(int Number, string Lane, TraceEvent Event)
{
    public TraceEventKind Kind => Event.Kind;

    public string Text => Event.Text;

    /// <inheritdoc cref="TraceEvent.Data"/>
    public object? Data => Event.Data;

    public double Seconds => (Event.AtMicroseconds ?? 0) / 1e6;

    /// <summary>The send event for the message that this event delivers or drops, if any.</summary>
    public RunEvent? Cause { get; private init; }

    /// <summary>The value that this event assigns to a variable, or null if it's unchanged.</summary>
    public string? this[string variable] => Event.Changes.FirstOrDefault(change => change.Variable == variable)?.Value;

    internal static IReadOnlyList<RunEvent> CreateAll(Trace trace)
    {
        var all = new List<RunEvent>();
        foreach (var traceEvent in trace.Events)
        {
            var cause = traceEvent.Cause is { } number ? all[number] : null;
            all.Add(new RunEvent(all.Count, trace.Lanes[traceEvent.Lane].Id, traceEvent) { Cause = cause });
        }

        return all;
    }

    /// <summary>The number that this event assigns to a variable, without its unit.</summary>
    internal double GetNumber(string variable) => ParseNumber(NumberRegex().Match(this[variable]!).Value);

    private static double ParseNumber(string figure) =>
        double.Parse(figure, NumberStyles.Number, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"(?<![\w.,])-?\d+(,\d{3})*(\.\d+)?", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NumberRegex();
}
