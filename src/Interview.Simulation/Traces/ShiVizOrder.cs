using System.Collections.Immutable;

namespace Interview.Simulation.Traces;

/// <summary>Sorts logged events into causal order and infers their causes from vector clocks.</summary>
internal static class ShiVizOrder
{
    public static Trace BuildTrace(List<LoggedEvent> logged)
    {
        string[] hosts = [.. logged.Select(other => other.Host).Distinct(StringComparer.Ordinal)];
        Check(logged, hosts);
        var lanes = hosts.Index().ToDictionary(host => host.Item, host => host.Index, StringComparer.Ordinal);
        var order = Sort(
            [.. logged.Select((entry, place) => new Stamped(entry, place, lanes[entry.Host], StampOf(entry, lanes)))],
            hosts.Length);
        var ofLane = order.Index().ToLookup(item => item.Item.Lane, item => item.Index);
        int[][] places = [.. hosts.Select((_, lane) => ofLane[lane].ToArray())];
        var causes = order.Select(stamped => FindCause(stamped, order, places)).ToArray();
        var sendings = causes.OfType<int>().ToHashSet();
        return new Trace(
            [.. hosts.Select(host => new Lane(host, "process"))],
            [
                .. order.Select((entry, i) => new TraceEvent(
                    entry.Lane,
                    causes[i] is not null
                        ? TraceEventKind.Receive
                        : sendings.Contains(i) ? TraceEventKind.Send : TraceEventKind.Local,
                    entry.Logged.Text,
                    causes[i],
                    entry.Stamp)),
            ]);
    }

    private static ImmutableArray<int> StampOf(LoggedEvent entry, Dictionary<string, int> lanes)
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
        foreach (var other in logged.OrderBy(other => other.TimeOf(other.Host)))
        {
            if (other.TimeOf(other.Host) != ++times[other.Host])
            {
                throw ShiVizReader.Fault(
                    other.Line,
                    $"the clock of {other.Host} should be {times[other.Host]} here, not {other.TimeOf(other.Host)}.");
            }
        }

        foreach (var other in logged)
        {
            foreach (var (host, time) in other.Clock)
            {
                if (times.GetValueOrDefault(host) < time)
                {
                    throw ShiVizReader.Fault(
                        other.Line, $"the clock refers to event {time} of {host}, which is not in the log.");
                }
            }
        }
    }

    /// <summary>Sorts events causally, preserving log order where possible.</summary>
    private static List<Stamped> Sort(Stamped[] logged, int lanes)
    {
        Stamped[][] ofLane =
        [
            .. logged.GroupBy(stamped => stamped.Lane)
                .Select(same => same.OrderBy(stamped => stamped.Stamp[stamped.Lane]).ToArray()),
        ];
        var done = new int[lanes];
        var sorted = new List<Stamped>();
        while (sorted.Count < logged.Length)
        {
            var next = ofLane.Select((events, lane) => events.ElementAtOrDefault(done[lane])).OfType<Stamped>()
                .Where(stamped => IsReady(stamped, done)).MinBy(stamped => stamped.Place)
                ?? throw ShiVizReader.Fault(
                    logged.First(stamped => stamped.Stamp[stamped.Lane] > done[stamped.Lane]).Logged.Line,
                    "the clocks say that this event comes before itself.");
            done[next.Lane]++;
            sorted.Add(next);
        }

        return sorted;
    }

    private static bool IsReady(Stamped entry, int[] done)
    {
        for (var lane = 0; lane < done.Length; lane++)
        {
            if (lane != entry.Lane && done[lane] < entry.Stamp[lane])
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Returns the index of the latest remote event that this event newly observes, or null.</summary>
    private static int? FindCause(Stamped entry, List<Stamped> order, int[][] places)
    {
        var before = entry.Stamp[entry.Lane] > 1 ? order[places[entry.Lane][entry.Stamp[entry.Lane] - 2]] : null;
        return Enumerable.Range(0, places.Length)
            .Where(lane => lane != entry.Lane && entry.Stamp[lane] > (before?.Stamp[lane] ?? 0))
            .Max(lane => (int?)places[lane][entry.Stamp[lane] - 1]);
    }

    private sealed record Stamped(LoggedEvent Logged, int Place, int Lane, ImmutableArray<int> Stamp);
}
