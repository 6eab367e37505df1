using System.Collections.Immutable;

namespace Interview.Simulation.Traces;

/// <summary>Sorts logged events into causal order and infers their causes from vector clocks.</summary>
internal static class ShiVizOrder
{
    public static Trace BuildTrace(List<LoggedEvent> logged)
    {
        string[] hosts = [.. logged.Select(entry => entry.Host).Distinct(StringComparer.Ordinal)];
        Check(logged, hosts);
        var lanes = hosts.Index().ToDictionary(host => host.Item, host => host.Index, StringComparer.Ordinal);
        var stampedEvents = logged
            .Select((entry, index) => new Stamped(entry, index, lanes[entry.Host], GetStamp(entry, lanes)))
            .ToArray();
        var order = Sort(stampedEvents, hosts.Length);
        var byLane = order.Index().ToLookup(item => item.Item.Lane, item => item.Index);
        int[][] indexesByLane = [.. hosts.Select((_, lane) => byLane[lane].ToArray())];
        var causes = order.Select(stamped => FindCause(stamped, order, indexesByLane)).ToArray();
        var sendIndexes = causes.OfType<int>().ToHashSet();
        var events = order.Select((entry, i) => new TraceEvent(
            entry.Lane, InferKind(i, causes[i], sendIndexes), entry.Logged.Text, causes[i], entry.Stamp));
        return new Trace([.. hosts.Select(host => new Lane(host, "process"))], [.. events]);
    }

    private static TraceEventKind InferKind(int index, int? cause, HashSet<int> sendIndexes)
    {
        if (cause is not null)
        {
            return TraceEventKind.Receive;
        }

        return sendIndexes.Contains(index) ? TraceEventKind.Send : TraceEventKind.Local;
    }

    private static ImmutableArray<int> GetStamp(LoggedEvent entry, Dictionary<string, int> lanes)
    {
        var stamp = new int[lanes.Count];
        foreach (var (host, time) in entry.Clock)
        {
            stamp[lanes[host]] = time;
        }

        return [.. stamp];
    }

    private static void Check(List<LoggedEvent> logged, string[] hosts)
    {
        var times = hosts.ToDictionary(host => host, _ => 0, StringComparer.Ordinal);
        foreach (var entry in logged.OrderBy(entry => entry.GetTime(entry.Host)))
        {
            times[entry.Host]++;
            var expected = times[entry.Host];
            var actual = entry.GetTime(entry.Host);
            if (actual != expected)
            {
                throw ShiVizReader.Fault(
                    entry.Line, $"the clock of {entry.Host} should be {expected} here, not {actual}.");
            }
        }

        foreach (var entry in logged)
        {
            foreach (var (host, time) in entry.Clock)
            {
                if (times.GetValueOrDefault(host) < time)
                {
                    throw ShiVizReader.Fault(
                        entry.Line, $"the clock refers to event {time} of {host}, which is not in the log.");
                }
            }
        }
    }

    /// <summary>Sorts events causally, preserving log order where possible.</summary>
    private static List<Stamped> Sort(Stamped[] logged, int lanes)
    {
        Stamped[][] byLane =
        [
            .. logged.GroupBy(stamped => stamped.Lane)
                .Select(laneEvents => laneEvents.OrderBy(stamped => stamped.Stamp[stamped.Lane]).ToArray()),
        ];
        var sortedCounts = new int[lanes];
        var sorted = new List<Stamped>();
        while (sorted.Count < logged.Length)
        {
            var next = byLane
                .Select((events, lane) => events.ElementAtOrDefault(sortedCounts[lane]))
                .OfType<Stamped>()
                .Where(stamped => IsReady(stamped, sortedCounts))
                .MinBy(stamped => stamped.Index);
            if (next is null)
            {
                var firstUnsorted = logged.First(stamped => stamped.Stamp[stamped.Lane] > sortedCounts[stamped.Lane]);
                throw ShiVizReader.Fault(
                    firstUnsorted.Logged.Line, "the clocks say that this event comes before itself.");
            }

            sortedCounts[next.Lane]++;
            sorted.Add(next);
        }

        return sorted;
    }

    private static bool IsReady(Stamped entry, int[] sortedCounts)
    {
        for (var lane = 0; lane < sortedCounts.Length; lane++)
        {
            if (lane != entry.Lane && sortedCounts[lane] < entry.Stamp[lane])
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Returns the index of the latest remote event that this event newly observes, or null.</summary>
    private static int? FindCause(Stamped entry, List<Stamped> order, int[][] indexesByLane)
    {
        // A clock entry counts a lane's events from 1.
        var indexInLane = entry.Stamp[entry.Lane] - 1;
        var previous = indexInLane > 0 ? order[indexesByLane[entry.Lane][indexInLane - 1]] : null;
        return Enumerable.Range(0, indexesByLane.Length)
            .Where(lane => lane != entry.Lane && entry.Stamp[lane] > (previous?.Stamp[lane] ?? 0))
            .Max(lane => (int?)indexesByLane[lane][entry.Stamp[lane] - 1]);
    }

    private sealed record Stamped(LoggedEvent Logged, int Index, int Lane, ImmutableArray<int> Stamp);
}
