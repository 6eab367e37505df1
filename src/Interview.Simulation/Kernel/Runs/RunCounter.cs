using System.Numerics;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>Counts a system's runs by summing the paths to each state.</summary>
/// <remarks>
/// Runs that reach the same state with the same verdict have the same continuations, so their counts add up. States are
/// processed in topological order, and any left over are on or after a cycle.
/// </remarks>
internal sealed class RunCounter<TState, TAction>(
    ISystem<TState, TAction> system, Property<TState> property, int maxStates, CancellationToken cancel)
    : BreadthFirst<Judged<TState>, TAction>(
        new StateSpace<Judged<TState>, TAction>(new JudgedSystem<TState, TAction>(system, property), Pruning.None),
        new ExploreOptions { MaxStates = maxStates },
        cancel)
    where TState : IEquatable<TState>
{
    private readonly StateGraph _graph = new();
    private readonly List<bool> _decided = [];

    protected override bool IsDecided => false;

    public RunCount Count() => Run() switch
    {
        SearchEnd.Exhausted when Totals() is { } totals => new(totals, CountEnd.Complete, Seen.Count),
        SearchEnd.Exhausted => new(Totals: null, CountEnd.Endless, Seen.Count),
        SearchEnd.Cancelled => new(Totals: null, CountEnd.Cancelled, Seen.Count),
        _ => new(Totals: null, CountEnd.Budget, Seen.Count),
    };

    protected override void Found(in Judged<TState> state, int index) => _decided.Add(state.IsDecided);

    protected override void Edge(int from, int to, in TAction action) => _graph.Add(from, to);

    private RunTotals? Totals()
    {
        var paths = new BigInteger[Seen.Count];
        var incomingEdges = CountIncomingEdges();

        // Every state is reachable from the initial state, so only that one can have no incoming edges.
        if (incomingEdges[0] > 0)
        {
            return null;
        }

        var ready = new Stack<int>([0]);
        paths[0] = BigInteger.One;
        var total = BigInteger.Zero;
        var wrong = BigInteger.Zero;
        var processed = 0;
        while (ready.TryPop(out var state))
        {
            processed++;
            var targets = _graph.Targets(state);
            if (targets.IsEmpty)
            {
                total += paths[state];
                if (IsWrongEnd(state))
                {
                    wrong += paths[state];
                }
            }

            foreach (var target in targets)
            {
                paths[target] += paths[state];
                incomingEdges[target]--;
                if (incomingEdges[target] == 0)
                {
                    ready.Push(target);
                }
            }
        }

        return processed == Seen.Count ? new(total, wrong) : null;
    }

    private int[] CountIncomingEdges()
    {
        var counts = new int[Seen.Count];
        for (var state = 0; state < counts.Length; state++)
        {
            foreach (var target in _graph.Targets(state))
            {
                counts[target]++;
            }
        }

        return counts;
    }

    private bool IsWrongEnd(int state)
    {
        var isInvariant = property.Kind is PropertyKind.Always or PropertyKind.Never;
        return isInvariant ? _decided[state] : !_decided[state];
    }
}
