using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Hashing;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Ring;

/// <summary>Builds the trace of a few random keys moving, preferring unnecessary moves.</summary>
internal static class RingTrace
{
    private const int Router = 0;
    private const int KeysShown = 5;

    public static Trace Build(RingPlacement placement, KeyMovement movement, ulong seed)
    {
        if (!placement.Changes)
        {
            return BuildUnchanged(placement);
        }

        var keys = Choose(placement, movement, new Xoshiro256(seed));
        var involvedNodes = keys
            .SelectMany(key => (int[])[placement.Before[key], placement.After[key]])
            .Append(placement.Changed);
        int[] nodes = [.. involvedNodes.Select(node => placement.Numbers[node]).Distinct().Order()];
        var trace = new TraceBuilder(
            [new Lane("router", "router"), .. nodes.Select(node => new Lane($"n{node}", "node"))]);
        trace.Add(Router, TraceEventKind.Local, Announcement(placement));
        trace.Name("learns of the change");
        foreach (var key in keys)
        {
            Move(trace, placement, key, node => 1 + Array.IndexOf(nodes, node));
        }

        End(trace, placement, movement);
        return trace.Build();
    }

    private static Trace BuildUnchanged(RingPlacement placement)
    {
        var trace = new TraceBuilder([new Lane("router", "router")]);
        trace.Add(Router, TraceEventKind.Local, $"The router spreads the keys over {placement.NodesBefore} nodes.");
        AddImbalance(trace, placement);
        return trace.Build();
    }

    private static ImmutableArray<int> Choose(RingPlacement placement, KeyMovement movement, Xoshiro256 random)
    {
        var moved = Enumerable.Range(0, RingPlacement.Keys).Where(key => placement.Before[key] != placement.After[key]);
        if (movement.Needless > 0)
        {
            moved = moved.Where(
                key => placement.Before[key] != placement.Changed && placement.After[key] != placement.Changed);
        }

        var keys = moved.ToArray();
        random.Shuffle<int>(keys);
        return [.. keys.Take(KeysShown).Order()];
    }

    private static string Announcement(RingPlacement placement) => placement.Adds
        ? $"The router learns that n{placement.Changed} has been added to the {placement.NodesBefore}-node cluster."
        : $"The router learns that n{placement.Numbers[^1]} is leaving the {placement.NodesBefore}-node cluster.";

    private static void Move(TraceBuilder trace, RingPlacement placement, int key, Func<int, int> laneOf)
    {
        var from = placement.Numbers[placement.Before[key]];
        var to = placement.Numbers[placement.After[key]];
        var notice = trace.Add(
            Router, TraceEventKind.Send, $"The router tells n{from} that key-{key} now belongs to n{to}.");
        trace.Receive(laneOf(from), notice, $"n{from} looks up key-{key}.");
        var sent = trace.Add(laneOf(from), TraceEventKind.Send, $"n{from} sends key-{key} to n{to}.");
        trace.Receive(laneOf(to), sent, $"n{to} stores key-{key}.");
        trace.Name($"stores key-{key}");
    }

    private static void End(TraceBuilder trace, RingPlacement placement, KeyMovement movement)
    {
        trace.Add(
            Router,
            TraceEventKind.Local,
            $"In all, {ProseNumber.Of(movement.Moved)} of {ProseNumber.Of(movement.Keys)} keys have moved; a few are "
            + "shown.");
        if (movement.Needless > 0)
        {
            trace.Add(
                Router,
                TraceEventKind.Violation,
                $"{ProseNumber.Of(movement.Needless)} of them have moved between nodes that didn't "
                + "change.");
        }

        AddImbalance(trace, placement);
    }

    private static void AddImbalance(TraceBuilder trace, RingPlacement placement)
    {
        var (nodeDescription, load) = RingFacts.Fullest(placement);
        if (load > RingFacts.MaxLoad)
        {
            trace.Add(Router, TraceEventKind.Violation, RingFacts.Balance(nodeDescription, load));
        }
    }
}
