namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>A reference search based on all-pairs shortest paths (Floyd-Warshall).</summary>
internal sealed class NaiveSearch
{
    private const int Far = 1_000_000;

    private readonly TableSystem _system;

    /// <summary>The length of the shortest nonempty path between each pair of states.</summary>
    private readonly int[,] _steps;

    /// <summary>Measures all distances.</summary>
    /// <param name="isIn">The states that paths may visit.</param>
    public NaiveSearch(TableSystem system, Func<int, bool> isIn)
    {
        _system = system;
        var states = system.States;
        _steps = new int[states, states];
        for (var from = 0; from < states; from++)
        {
            for (var to = 0; to < states; to++)
            {
                _steps[from, to] = isIn(from) && isIn(to) && system.After(from).Contains(to) ? 1 : Far;
            }
        }

        for (var through = 0; through < states; through++)
        {
            for (var from = 0; from < states; from++)
            {
                for (var to = 0; to < states; to++)
                {
                    _steps[from, to] = Math.Min(
                        _steps[from, to], _steps[from, through] + _steps[through, to]);
                }
            }
        }
    }

    public IEnumerable<int> Reachable =>
        Enumerable.Range(0, _system.States).Where(state => Distance(state) < Far);

    public IEnumerable<int> From(int state) =>
        Enumerable.Range(0, _system.States).Where(other => Between(state, other) < Far);

    public int Distance(int state) => Between(0, state);

    public int Between(int from, int to) => from == to ? 0 : _steps[from, to];

    public bool IsOnCycle(int state) => _steps[state, state] < Far;

    public int CycleOf(int state) => _steps[state, state];
}
