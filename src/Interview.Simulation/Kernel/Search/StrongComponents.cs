namespace Interview.Simulation.Kernel.Search;

/// <summary>Finds a graph's strongly connected components.</summary>
/// <remarks>
/// R. Tarjan, "Depth-First Search and Linear Graph Algorithms", SIAM J. Comput. 1(2), 1972. Uses an explicit stack,
/// because long paths would overflow the call stack.
/// </remarks>
internal sealed class StrongComponents
{
    private readonly StateGraph _graph;
    private readonly bool[] _within;
    private readonly int[] _visitOrder;
    private readonly int[] _lowLink;
    private readonly int[] _component;
    private readonly Stack<int> _unassigned = new();
    private readonly Stack<(int State, int NextTarget)> _path = new();
    private int _visitedCount;
    private int _componentCount;

    public StrongComponents(StateGraph graph, bool[] within)
    {
        _graph = graph;
        _within = within;
        _visitOrder = new int[within.Length];
        _lowLink = new int[within.Length];
        _component = new int[within.Length];
    }

    /// <summary>The number of each state's component, from 1; 0 for those left out.</summary>
    public int[] Numbers()
    {
        for (var root = 0; root < _visitOrder.Length; root++)
        {
            if (_within[root] && _visitOrder[root] == 0)
            {
                Enter(root);
                while (_path.TryPop(out var at))
                {
                    Continue(at.State, at.NextTarget);
                }
            }
        }

        return _component;
    }

    private void Enter(int state)
    {
        _visitedCount++;
        _visitOrder[state] = _visitedCount;
        _lowLink[state] = _visitedCount;
        _unassigned.Push(state);
        _path.Push((state, 0));
    }

    private void Continue(int state, int next)
    {
        var targets = _graph.Targets(state);
        for (; next < targets.Length; next++)
        {
            var target = targets[next];
            if (target == SeenStates.None || !_within[target])
            {
                continue;
            }

            if (_visitOrder[target] == 0)
            {
                // Revisit this target after returning, when its low-link value is known.
                _path.Push((state, next));
                Enter(target);
                return;
            }

            if (_component[target] == 0)
            {
                _lowLink[state] = Math.Min(_lowLink[state], _lowLink[target]);
            }
        }

        if (_lowLink[state] == _visitOrder[state])
        {
            Assign(state);
        }
    }

    private void Assign(int root)
    {
        _componentCount++;
        int state;
        do
        {
            state = _unassigned.Pop();
            _component[state] = _componentCount;
        }
        while (state != root);
    }
}
