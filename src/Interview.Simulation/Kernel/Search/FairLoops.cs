namespace Interview.Simulation.Kernel.Search;

/// <summary>The loops among some states of a graph in which a fair scheduler can stay forever.</summary>
/// <remarks>
/// O. Lichtenstein, A. Pnueli, "Checking That Finite State Concurrent Programs Satisfy Their Linear Specification",
/// POPL 1985. A strongly connected component has a fair loop if the loop through all of its steps ignores no process.
/// If it does, a smaller loop can still be strongly fair, by avoiding the states in which that process can move.
/// </remarks>
internal sealed class FairLoops
{
    private readonly StateGraph _graph;
    private readonly Fairness _fairness;
    private readonly bool[] _within;
    private int[] _components = [];

    /// <summary>Finds the loops.</summary>
    /// <param name="graph">The steps.</param>
    /// <param name="within">On input, the states that a loop can include. On output, the states on a fair loop.</param>
    /// <param name="fairness">Which loops count.</param>
    public FairLoops(StateGraph graph, bool[] within, Fairness fairness)
    {
        _graph = graph;
        _within = within;
        _fairness = fairness;
        while (DropUnfairStates() && fairness == Fairness.Strong)
        {
            // Removing states can split a component, so repeat.
        }
    }

    public bool IsEmpty => !_within.Contains(true);

    /// <summary>Whether a fair loop passes a state.</summary>
    public bool Contains(int state) => _within[state];

    /// <summary>
    /// Builds a fair loop through a state by repeatedly heading to the nearest step that fairness requires.
    /// </summary>
    public List<GraphEdge> Through(int start)
    {
        var loop = new List<GraphEdge>();
        while (true)
        {
            var current = loop.Count == 0 ? start : loop[^1].Target;
            var starved = FindStarvedProcesses([start, .. loop.Select(step => step.Target)], loop);
            if (starved.Count == 0 && current == start && loop.Count > 0)
            {
                return loop;
            }

            var path = _graph.ShortestPath(
                [current],
                state => _components[state] == _components[start],
                step => starved.Count == 0 ? step.Target == start : EndsStarvation(step, starved));
            loop.AddRange(path!.Value.Steps);
        }
    }

    /// <summary>
    /// Removes states that are on no loop or make their loop unfair. Returns whether any were unfair.
    /// </summary>
    private bool DropUnfairStates()
    {
        _components = _graph.Components(_within);
        for (var state = 0; state < _within.Length; state++)
        {
            _within[state] &= StepsWithin(state).Any();
        }

        if (_fairness == Fairness.None)
        {
            return false;
        }

        var isAnyUnfair = false;
        var statesByComponent = Enumerable.Range(0, _within.Length)
            .Where(Contains)
            .ToLookup(state => _components[state]);
        foreach (var states in statesByComponent)
        {
            var starved = FindStarvedProcesses([.. states], states.SelectMany(StepsWithin));
            foreach (var state in states.Where(state => starved.Overlaps(_graph.Movers(state))))
            {
                _within[state] = false;
                isAnyUnfair = true;
            }
        }

        return isAnyUnfair;
    }

    private IEnumerable<GraphEdge> StepsWithin(int state) => _graph.Steps(state)
        .Where(step => step.Target != SeenStates.None && _components[step.Target] == _components[state]);

    /// <summary>Returns the processes that a loop unfairly starves.</summary>
    private HashSet<int> FindStarvedProcesses(int[] states, IEnumerable<GraphEdge> steps)
    {
        if (_fairness == Fairness.None)
        {
            return [];
        }

        HashSet<int> starved = [.. _graph.Movers(states[0])];
        foreach (var state in states.Skip(1))
        {
            if (_fairness == Fairness.Strong)
            {
                starved.UnionWith(_graph.Movers(state));
            }
            else
            {
                starved.IntersectWith(_graph.Movers(state));
            }
        }

        starved.ExceptWith(steps.Select(step => step.Process));
        return starved;
    }

    /// <summary>Whether a step runs a starved process or, under weak fairness, disables it.</summary>
    private bool EndsStarvation(GraphEdge step, HashSet<int> starved) => starved.Contains(step.Process)
        || (_fairness == Fairness.Weak && !starved.IsSubsetOf(_graph.Movers(step.Target)));
}
