namespace Interview.Simulation.Kernel.Search;

/// <summary>Finds a run on which a property of the kind Eventually stays false: one that ends, or one that loops.
/// </summary>
/// <remarks>Without a trigger, the search doesn't continue past a state that satisfies the property.</remarks>
internal sealed class LassoSearch<TState, TAction>(
    StateSpace<TState, TAction> space, Property<TState> property, ExploreOptions options, CancellationToken cancel)
    : BreadthFirst<TState, TAction>(space, options, cancel)
    where TState : IEquatable<TState>
{
    private readonly StateGraph _graph = new();
    private readonly IProcesses<TAction>? _processes = property.Fairness == Fairness.None
        ? null
        : space.System as IProcesses<TAction>
            ?? throw new ArgumentException(
                "Fairness needs to know which process takes each action: implement "
                + $"IProcesses<{typeof(TAction).Name}>.",
                nameof(property));

    /// <summary>For each state, whether the property is false in it.</summary>
    private readonly List<bool> _isUnmet = [];

    /// <summary>The trigger states where the property is false and must eventually become true.</summary>
    private readonly List<int> _triggers = [];

    /// <summary>The states where a run can end with the property still false.</summary>
    private readonly HashSet<int> _ends = [];
    private int _expanded;

    protected override long OtherBytes => _graph.Bytes;

    protected override bool IsDecided => property.Whenever is null && _ends.Count > 0;

    /// <summary>A run that breaks the property, or null.</summary>
    public Path<TState, TAction>? Counterexample()
    {
        if (_ends.Count > 0 && PathTo(_ends.Contains) is { } ending)
        {
            return Follow(ending, loopStart: null);
        }

        // Whether a loop is fair depends on all steps of its states, so these have to be known.
        bool[] within = [.. _isUnmet.Select((isUnmet, state) => isUnmet && (_processes is null || state < _expanded))];
        var loops = new FairLoops(_graph, within, property.Fairness);
        return !loops.IsEmpty && PathTo(loops.Contains) is { } way
            ? Follow([.. way, .. loops.Through(way[^1].Target)], loopStart: way.Count - 1)
            : null;
    }

    protected override bool Admits(in TState state) => property.Whenever is not null || !property.Holds(state);

    protected override void Found(in TState state, int index)
    {
        _isUnmet.Add(property.Whenever is null || !property.Holds(state));
        if (_isUnmet[index] && (property.Whenever?.Invoke(state) ?? index == 0))
        {
            _triggers.Add(index);
        }
    }

    protected override void Edge(int from, int to, in TAction action)
    {
        if (_processes is not null)
        {
            _graph.Add(from, new Step(to, to == from ? Step.Unforced : ProcessOf(action)));
        }
        else if (to != SeenStates.None)
        {
            _graph.Add(from, to);
        }
    }

    protected override void Expanded(int index, int steps)
    {
        _expanded = index + 1;
        if (_isUnmet[index] && (_processes is null ? steps == 0 : !_graph.Movers(index).Any()))
        {
            _ends.Add(index);
        }
    }

    private int ProcessOf(in TAction action) =>
        _processes!.IsOptional(action) ? Step.Unforced : _processes.ProcessOf(action);

    /// <summary>Returns a path to a goal on which the property stays false after its trigger, or null.</summary>
    private List<Step>? PathTo(Func<int, bool> isGoal)
    {
        var owed = _triggers.FindIndex(state => isGoal(state)) is >= 0 and var place
            ? (From: _triggers[place], Steps: [])
            : _graph.ShortestPath(_triggers, state => _isUnmet[state], step => isGoal(step.Target));
        return owed is var (from, steps)
            ? [.. Seen.PathTo(from).Select(state => new Step(state, Step.Unforced)), .. steps]
            : null;
    }

    private Path<TState, TAction> Follow(List<Step> way, int? loopStart) => Space.Follow(
        [.. way.Select(step => Seen.FingerprintOf(step.Target))],
        loopStart,
        (taken, action) => _processes is null || way[taken + 1].Process is var process
            && (process == Step.Unforced || process == ProcessOf(action)));
}
