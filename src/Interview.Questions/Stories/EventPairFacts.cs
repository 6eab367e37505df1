using System.Globalization;
using Interview.Simulation.Clocks;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.LogicalClocks;
using Interview.Simulation.Traces;

namespace Interview.Questions.Stories;

/// <summary>The facts about two lettered events, such as <c>g.f</c> in logical-clocks.</summary>
internal static class EventPairFacts
{
    /// <summary>The variable that holds an event's Lamport timestamp.</summary>
    private const string LamportVariable = "L";

    private const string VectorVariable = "V";

    private static readonly WordValue Missing = new("missing");

    /// <summary>Whether the first is <c>before</c>, <c>after</c>, or <c>concurrent</c> with the second.</summary>
    public static FactValue GetOrder(Trace trace, string pair)
    {
        if (FindEvents(trace, pair) is not [TraceEvent first, TraceEvent second])
        {
            return Missing;
        }

        var order = VectorClock.Of(first.Stamp).Compare(VectorClock.Of(second.Stamp));
        return new WordValue(order.ToString());
    }

    /// <summary>The distance between their Lamport timestamps.</summary>
    public static FactValue GetLamportGap(Trace trace, string pair)
    {
        var timestamps = FindEvents(trace, pair).Select(FindTimestamp).ToList();
        if (timestamps is not [int first, int second])
        {
            return Missing;
        }

        return new WholeValue(Math.Abs(first - second));
    }

    /// <summary>The vector clocks of those events that the run has.</summary>
    public static string[] ListVectors(Trace trace, string pair) =>
    [
        .. FindEvents(trace, pair).OfType<TraceEvent>()
            .SelectMany(item => item.Changes)
            .Where(change => change.Variable == VectorVariable)
            .Select(change => change.Value),
    ];

    private static TraceEvent?[] FindEvents(Trace trace, string pair) =>
        [.. pair.Split('.', 2).Select(name => FindEvent(trace, name))];

    private static TraceEvent? FindEvent(Trace trace, string name) =>
        trace.Events.FirstOrDefault(item => item.Data is DiagramEvent found && found.Name == name);

    private static int? FindTimestamp(TraceEvent? item)
    {
        if (item?.Changes.FirstOrDefault(change => change.Variable == LamportVariable) is not { } timestamp)
        {
            return null;
        }

        return int.Parse(timestamp.Value, CultureInfo.InvariantCulture);
    }
}
