using System.Collections.Immutable;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Histories.Transactions;

/// <summary>Finds a shortest cycle of each kind among the dependencies.</summary>
internal sealed class CycleSearch
{
    private static readonly DependencyKind[] WritesOnly = [DependencyKind.WriteWrite];
    private static readonly DependencyKind[] WritesAndReads = [.. WritesOnly, DependencyKind.WriteRead];
    private static readonly DependencyKind[] AllKinds = [.. WritesAndReads, DependencyKind.ReadWrite];

    private readonly Dependency[][] _outgoingEdges;
    private readonly Dependency[] _edges;
    private readonly IReadOnlyList<Transaction> _transactions;

    /// <summary>Builds the dependency graph, keeping only edges that can be on a cycle.</summary>
    /// <param name="edges">The dependencies, sorted by source transaction.</param>
    public CycleSearch(IReadOnlyList<Transaction> transactions, ImmutableArray<Dependency> edges)
    {
        _transactions = transactions;
        var graph = new StateGraph();
        foreach (var edge in edges)
        {
            graph.Add(edge.From, edge.To);
        }

        // An edge between strongly connected components can't be on a cycle.
        var component = graph.Components(transactions.Count);
        _edges = [.. edges.Where(edge => component[edge.From] == component[edge.To])];
        var from = _edges.ToLookup(edge => edge.From);
        _outgoingEdges = [.. Enumerable.Range(0, transactions.Count).Select(node => from[node].ToArray())];
    }

    /// <summary>Returns one anomaly for each kind of cycle found.</summary>
    public IEnumerable<Anomaly> Find()
    {
        var cycles = _edges.Select(FindCycleThrough).OfType<(AnomalyKind Kind, Dependency[] Edges)>().ToArray();
        return cycles.GroupBy(cycle => cycle.Kind)
            .Select(kind => kind.MinBy(cycle => cycle.Edges.Length))
            .Select(cycle =>
                new Anomaly(cycle.Kind, [.. cycle.Edges.Select(edge => edge.From)], Describe(cycle.Edges)));
    }

    /// <summary>Returns a shortest cycle of the simplest anomaly kind that starts with an edge, or null.</summary>
    private (AnomalyKind Kind, Dependency[] Edges)? FindCycleThrough(Dependency edge)
    {
        (AnomalyKind Kind, DependencyKind[] Allowed, bool MayRepeat)[] kinds = edge.Kind switch
        {
            DependencyKind.WriteWrite => [(AnomalyKind.G0, WritesOnly, MayRepeat: true)],
            DependencyKind.WriteRead => [(AnomalyKind.G1c, WritesAndReads, MayRepeat: true)],
            _ =>
            [
                (AnomalyKind.GSingle, WritesAndReads, MayRepeat: true),
                (AnomalyKind.GNonadjacent, AllKinds, MayRepeat: false),
                (AnomalyKind.G2Item, AllKinds, MayRepeat: true),
            ],
        };
        foreach (var (kind, allowed, allowsAdjacentReadWrites) in kinds)
        {
            if (FindPathBack(edge, allowed, allowsAdjacentReadWrites) is { } back)
            {
                return (kind, [edge, .. back]);
            }
        }

        return null;
    }

    /// <summary>Returns a shortest path from an edge's target back to its source, or null.</summary>
    /// <param name="allowed">The kinds of dependency that the path can use.</param>
    /// <param name="allowsAdjacentReadWrites">Whether the cycle can have adjacent read-write edges.</param>
    private List<Dependency>? FindPathBack(Dependency edge, DependencyKind[] allowed, bool allowsAdjacentReadWrites)
    {
        var start = (Node: edge.To, IsAfterReadWrite: IsReadWrite(edge));
        var predecessors = new Dictionary<(int Node, bool IsAfterReadWrite), ((int, bool) Before, Dependency Edge)>();
        var waiting = new Queue<(int Node, bool IsAfterReadWrite)>([start]);
        while (waiting.TryDequeue(out var at))
        {
            var mayTakeReadWrite = allowsAdjacentReadWrites || !at.IsAfterReadWrite;
            if (at.Node == edge.From && mayTakeReadWrite)
            {
                var path = new List<Dependency>();
                for (var step = at; step != start; step = predecessors[step].Before)
                {
                    path.Insert(0, predecessors[step].Edge);
                }

                return path;
            }

            foreach (var leaving in _outgoingEdges[at.Node])
            {
                if (!allowed.Contains(leaving.Kind) || (IsReadWrite(leaving) && !mayTakeReadWrite))
                {
                    continue;
                }

                var to = (leaving.To, IsReadWrite(leaving));
                if (to != start && predecessors.TryAdd(to, (at, leaving)))
                {
                    waiting.Enqueue(to);
                }
            }
        }

        return null;
    }

    private string Describe(Dependency[] cycle)
    {
        var steps = cycle.Select(edge =>
            $"{_transactions[edge.From].Name} comes before {_transactions[edge.To].Name}: {edge.Reason}.");
        return $"{string.Join(' ', steps)} So {_transactions[cycle[0].From].Name} would have to come before itself.";
    }

    private static bool IsReadWrite(Dependency edge) => edge.Kind == DependencyKind.ReadWrite;
}
