using System.Globalization;
using Interview.Simulation.Clusters;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Drills;

/// <summary>Methods that count, compare, and format the faults in a run.</summary>
public static class FaultCount
{
    /// <summary>Counts the faults in a trace, by kind.</summary>
    /// <returns>
    /// The numbers of lost messages, duplicate deliveries, crashes, partitions, and pauses. Recoveries aren't counted,
    /// and clock jumps don't appear in a trace.
    /// </returns>
    public static FaultBudget Of(Trace trace) => new(
        Drop: Count(trace, TraceEventKind.Drop),
        Duplicate: CountDuplicates(trace),
        Crash: Count(trace, TraceEventKind.Crash),
        Partition: Count(trace, TraceEventKind.Partition),
        Pause: Count(trace, TraceEventKind.Pause));

    /// <summary>Determines whether the number of faults of each kind is within a budget.</summary>
    /// <param name="used">The faults that a run used.</param>
    /// <param name="allowed">The maximum number of faults of each kind.</param>
    public static bool IsWithin(this FaultBudget used, FaultBudget allowed) =>
        used.Drop <= allowed.Drop && used.Duplicate <= allowed.Duplicate && used.Crash <= allowed.Crash
        && used.Partition <= allowed.Partition && used.Pause <= allowed.Pause;

    /// <summary>Formats fault counts, such as "1 crash and 2 lost messages" or "no fault".</summary>
    /// <param name="faults">The count of each kind. Unlimited kinds are omitted.</param>
    public static string InWords(FaultBudget faults)
    {
        (int Number, string Singular, string Plural)[] kinds =
        [
            (faults.Crash, "crash", "crashes"),
            (faults.Drop, "lost message", "lost messages"),
            (faults.Duplicate, "duplicate message", "duplicate messages"),
            (faults.Partition, "partition", "partitions"),
            (faults.Pause, "pause", "pauses"),
        ];
        var words = kinds
            .Where(kind => kind.Number is > 0 and < FaultBudget.Unlimited)
            .Select(kind => string.Create(
                CultureInfo.InvariantCulture, $"{kind.Number} {(kind.Number == 1 ? kind.Singular : kind.Plural)}"))
            .ToList();
        return words.Count switch
        {
            0 => "no fault",
            1 => words[0],
            _ => $"{string.Join(", ", words[..^1])} and {words[^1]}",
        };
    }

    private static int CountDuplicates(Trace trace) => trace.Events
        .Where(traceEvent => traceEvent is { Kind: TraceEventKind.Receive, Cause: not null })
        .GroupBy(traceEvent => traceEvent.Cause)
        .Sum(arrivals => arrivals.Count() - 1);

    private static int Count(Trace trace, TraceEventKind kind) =>
        trace.Events.Count(traceEvent => traceEvent.Kind == kind);
}
