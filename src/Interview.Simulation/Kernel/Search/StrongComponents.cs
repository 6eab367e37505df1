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
    private readonly int[] _order;
    private readonly int[] _low;
    private readonly int[] _component;
    private readonly Stack<int> _unassigned = new();
    private readonly Stack<(int State, int NextTarget)> _path = new();
    private int _visited;
    private int _components;

    public StrongComponents(StateGraph graph, bool[] within)
    {
        _graph = graph;
        _within = within;
        _order = new int[within.Length];
        _low = new int[within.Length];
        _component = new int[within.Length];
    }

    /// <summary>The number of each state's component, from 1; 0 for those left out.</summary>
    public int[] Numbers()
    {
        for (var root = 0; root < _order.Length; root++)
        {
            if (_within[root] && _order[root] == 0)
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
        _visited++;
        _order[state] = _visited;
        _low[state] = _visited;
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

            if (_order[target] == 0)
            {
                // Revisit this target after returning, when its low-link value is known.
                _path.Push((state, next));
                Enter(target);
                return;
            }

            if (_component[target] == 0)
            {
                _low[state] = Math.Min(_low[state], _low[target]);
            }
        }

        if (_low[state] == _order[state])
        {
            Assign(state);
        }
    }

    private void Assign(int root)
    {
        _components++;
        int state;
        do
        {
            state = _unassigned.Pop();
            _component[state] = _components;
        }
        while (state != root);
    }
}
