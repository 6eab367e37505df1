using System.Runtime.InteropServices;

namespace Interview.Simulation.Kernel.Search;

/// <summary>A transition graph over state indexes, with cycle detection.</summary>
public sealed class StateGraph
{
    private readonly List<int> _targets = [];

    /// <summary>For each target, the process that takes the step; empty where that doesn't matter.</summary>
    private readonly List<int> _processes = [];

    /// <summary>Where the targets of each state start.</summary>
    private readonly List<int> _starts = [];

    /// <summary>The graph's size in bytes, plus five integers per state for cycle detection.</summary>
    public long Bytes => sizeof(int) * ((long)_targets.Capacity + _processes.Capacity + (6L * _starts.Capacity));

    /// <summary>Adds an edge. Edges must be added in ascending order of source state.</summary>
    public void Add(int from, int to)
    {
        while (_starts.Count <= from)
        {
            _starts.Add(_targets.Count);
        }

        _targets.Add(to);
    }

    /// <summary>Adds an edge with its process. Either all edges have a process or none do.</summary>
    public void Add(int from, GraphEdge step)
    {
        Add(from, step.Target);
        _processes.Add(step.Process);
    }

    /// <summary>Returns a state's successors.</summary>
    internal ReadOnlySpan<int> Targets(int state) =>
        CollectionsMarshal.AsSpan(_targets)[GetStart(state)..GetStart(state + 1)];

    /// <summary>The steps from a state.</summary>
    internal IEnumerable<GraphEdge> Steps(int state)
    {
        for (var i = GetStart(state); i < GetStart(state + 1); i++)
        {
            yield return new(_targets[i], _processes.Count == 0 ? GraphEdge.Unforced : _processes[i]);
        }
    }

    /// <summary>The processes that fairness can force to move in a state.</summary>
    internal IEnumerable<int> Movers(int state) =>
        Steps(state).Select(step => step.Process).Where(process => process != GraphEdge.Unforced);

    /// <summary>The number of each state's strongly connected component, from 1.</summary>
    /// <param name="states">How many states there are.</param>
    public int[] Components(int states) => Components([.. Enumerable.Repeat(true, states)]);

    /// <summary>Numbers the strongly connected components of a subgraph, with 0 for excluded states.</summary>
    /// <param name="within">For each state, whether it counts.</param>
    internal int[] Components(bool[] within) => new StrongComponents(this, within).Numbers();

    /// <summary>Returns the lowest state in a terminal component that has no goal, or None.</summary>
    /// <param name="states">How many states there are.</param>
    /// <param name="goals">The states to reach.</param>
    /// <remarks>Every state can reach a terminal component, so the others needn't be checked.</remarks>
    internal int FirstTrapped(int states, HashSet<int> goals)
    {
        var components = Components(states);
        var hasGoalOrExit = new bool[states + 1];
        for (var state = 0; state < states; state++)
        {
            hasGoalOrExit[components[state]] |= goals.Contains(state);
            foreach (var target in Targets(state))
            {
                hasGoalOrExit[components[state]] |= components[target] != components[state];
            }
        }

        return Array.FindIndex(components, component => !hasGoalOrExit[component]);
    }

    /// <summary>Returns a shortest non-empty path from any source state, or null.</summary>
    /// <param name="sources">Where it may begin.</param>
    /// <param name="isWithin">Which states it may pass.</param>
    /// <param name="isLast">Which steps may end it.</param>
    internal (int From, List<GraphEdge> Steps)? ShortestPath(
        List<int> sources, Func<int, bool> isWithin, Func<GraphEdge, bool> isLast)
    {
        var arrivals = sources.ToDictionary(source => source, _ => (From: SeenStates.None, Step: default(GraphEdge)));
        var queue = new Queue<int>(sources);
        while (queue.TryDequeue(out var from))
        {
            foreach (var step in Steps(from).Where(step => step.Target != SeenStates.None && isWithin(step.Target)))
            {
                if (isLast(step))
                {
                    List<GraphEdge> steps = [step];
                    for (; arrivals[from].From != SeenStates.None; from = arrivals[from].From)
                    {
                        steps.Add(arrivals[from].Step);
                    }

                    steps.Reverse();
                    return (from, steps);
                }

                if (arrivals.TryAdd(step.Target, (from, step)))
                {
                    queue.Enqueue(step.Target);
                }
            }
        }

        return null;
    }

    private int GetStart(int state) => state < _starts.Count ? _starts[state] : _targets.Count;
}

/// <summary>A step of a <see cref="StateGraph"/>.</summary>
/// <param name="Target">The state after it; none if that isn't part of the search.</param>
/// <param name="Process">The process that takes it, or <see cref="Unforced"/>.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct GraphEdge(int Target, int Process)
{
    /// <summary>The process value for a step that fairness ignores.</summary>
    internal const int Unforced = -1;
}
