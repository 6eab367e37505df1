namespace Interview.Simulation.Kernel.Search;

/// <summary>Finds for each property, except those of kind Eventually, the first state that decides it.</summary>
internal sealed class StateSearch<TState, TAction> : BreadthFirst<TState, TAction>
    where TState : IEquatable<TState>
{
    private readonly Property<TState>[] _properties;
    private readonly int[] _decidingStates;
    private readonly ExploreOptions _options;

    /// <summary>For each AlwaysReachable property, the states that satisfy it.</summary>
    private readonly HashSet<int>?[] _goals;
    private readonly StateGraph? _graph;
    private int _undecidedCount;
    private bool _isViolated;

    public StateSearch(
        StateSpace<TState, TAction> space,
        IEnumerable<Property<TState>> properties,
        ExploreOptions options,
        CancellationToken cancel)
        : base(space, options, cancel)
    {
        _properties = [.. properties];
        _options = options;
        _decidingStates = new int[_properties.Length];
        _goals = [.. _properties.Select(each => each.Kind == PropertyKind.AlwaysReachable ? new HashSet<int>() : null)];
        _undecidedCount = _properties.Length;
        Array.Fill(_decidingStates, SeenStates.None);
        if (_goals.Any(goal => goal is not null))
        {
            // AlwaysReachable needs every edge, which sleep sets and parallel expansion don't report.
            _graph = new StateGraph();
        }
        else if (options.Pruning == Pruning.SleepSets)
        {
            Sleep = new SleepSets<TState, TAction>(space.System);
        }
        else
        {
            Expander = new LevelExpander<TState, TAction>(space, () => new(Seen.Now, Kept.Now), options.Threads);
        }
    }

    protected override bool IsDecided =>
        (_options.StopWhenDecided && _undecidedCount == 0) || (_options.StopAtViolation && _isViolated);

    protected override long OtherBytes => _graph?.Bytes ?? 0;

    /// <summary>Returns the index of the state that decided a property, or None.</summary>
    public int Deciding(Property<TState> property, SearchEnd end)
    {
        var i = Array.IndexOf(_properties, property);
        var goals = _goals[i];
        if (goals is not null && _decidingStates[i] == SeenStates.None && end == SearchEnd.Exhausted)
        {
            return _graph!.FirstTrapped(Seen.Count, goals);
        }

        return _decidingStates[i];
    }

    protected override void Found(in TState state, int index)
    {
        for (var i = 0; i < _properties.Length && _undecidedCount > 0; i++)
        {
            if (_goals[i] is { } goal && _properties[i].Holds(state))
            {
                goal.Add(index);
            }
            else if (_decidingStates[i] == SeenStates.None && _properties[i].IsDecidedBy(state))
            {
                Decide(i, index);
                _isViolated |= _properties[i].Kind != PropertyKind.Reachable;
            }
        }
    }

    protected override void Edge(int from, int to, in TAction action) => _graph?.Add(from, to);

    protected override void Expanded(int index, int steps)
    {
        // A state that leads to no other state violates each AlwaysReachable property that it doesn't satisfy.
        if (_graph is null || _graph.Targets(index).ContainsAnyExcept(index))
        {
            return;
        }

        for (var i = 0; i < _properties.Length; i++)
        {
            if (_decidingStates[i] == SeenStates.None && _goals[i]?.Contains(index) == false)
            {
                Decide(i, index);
            }
        }
    }

    private void Decide(int property, int state)
    {
        _decidingStates[property] = state;
        _undecidedCount--;
    }
}
