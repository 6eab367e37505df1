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
    private readonly IProcesses<TAction>? _processes = GetProcesses(space.System, property);

    /// <summary>For each state, whether the property is false in it.</summary>
    private readonly List<bool> _isUnmet = [];

    /// <summary>The trigger states where the property is false and must eventually become true.</summary>
    private readonly List<int> _triggers = [];

    /// <summary>The states where a run can end with the property still false.</summary>
    private readonly HashSet<int> _ends = [];
    private int _expandedCount;

    protected override long OtherBytes => _graph.Bytes;

    protected override bool IsDecided => property.Whenever is null && _ends.Count > 0;

    /// <summary>A run that breaks the property, or null.</summary>
    public Path<TState, TAction>? Counterexample()
    {
        if (_ends.Count > 0 && PathTo(_ends.Contains) is { } ending)
        {
            return Follow(ending, loopStart: null);
        }

        // Whether a loop is fair depends on every step of its states, so a fair loop can use only expanded states.
        bool[] within =
            [.. _isUnmet.Select((isUnmet, state) => isUnmet && (_processes is null || state < _expandedCount))];
        var loops = new FairLoops(_graph, within, property.Fairness);
        if (loops.IsEmpty)
        {
            return null;
        }

        var prefix = PathTo(loops.Contains);
        if (prefix is null)
        {
            return null;
        }

        var loop = loops.Through(prefix[^1].Target);
        return Follow([.. prefix, .. loop], loopStart: prefix.Count - 1);
    }

    protected override bool Admits(in TState state) => property.Whenever is not null || !property.Holds(state);

    protected override void Found(in TState state, int index)
    {
        _isUnmet.Add(property.Whenever is null || !property.Holds(state));
        if (_isUnmet[index] && IsTrigger(state, index))
        {
            _triggers.Add(index);
        }
    }

    protected override void Edge(int from, int to, in TAction action)
    {
        if (_processes is not null)
        {
            _graph.Add(from, new GraphEdge(to, to == from ? GraphEdge.Unforced : ProcessOf(action)));
        }
        else if (to != SeenStates.None)
        {
            _graph.Add(from, to);
        }
    }

    protected override void Expanded(int index, int steps)
    {
        _expandedCount = index + 1;
        if (_isUnmet[index] && CanEndIn(index, steps))
        {
            _ends.Add(index);
        }
    }

    /// <summary>Returns the system's processes if the property needs them for fairness, or null.</summary>
    private static IProcesses<TAction>? GetProcesses(ISystem<TState, TAction> system, Property<TState> property)
    {
        if (property.Fairness == Fairness.None)
        {
            return null;
        }

        if (system is not IProcesses<TAction> processes)
        {
            throw new ArgumentException(
                "Fairness needs to know which process takes each action: implement "
                + $"IProcesses<{typeof(TAction).Name}>.",
                nameof(property));
        }

        return processes;
    }

    /// <summary>Whether a state triggers the property. Without a condition, only the initial state does.</summary>
    private bool IsTrigger(in TState state, int index) =>
        property.Whenever is null ? index == 0 : property.Whenever(state);

    /// <summary>Whether a run can end in a state: it has no step or, with fairness, no forced step.</summary>
    private bool CanEndIn(int index, int steps) => _processes is null ? steps == 0 : !_graph.Movers(index).Any();

    private int ProcessOf(in TAction action) =>
        _processes!.IsOptional(action) ? GraphEdge.Unforced : _processes.ProcessOf(action);

    /// <summary>Returns a path to a goal on which the property stays false after its trigger, or null.</summary>
    private List<GraphEdge>? PathTo(Func<int, bool> isGoal)
    {
        var goalIndex = _triggers.FindIndex(state => isGoal(state));
        if (goalIndex >= 0)
        {
            return StepsTo(_triggers[goalIndex]);
        }

        var fromTrigger = _graph.ShortestPath(_triggers, state => _isUnmet[state], step => isGoal(step.Target));
        if (fromTrigger is null)
        {
            return null;
        }

        var (trigger, steps) = fromTrigger.Value;
        return [.. StepsTo(trigger), .. steps];
    }

    private List<GraphEdge> StepsTo(int index) =>
        [.. Seen.PathTo(index).Select(state => new GraphEdge(state, GraphEdge.Unforced))];

    private Path<TState, TAction> Follow(List<GraphEdge> steps, int? loopStart) => Space.Follow(
        [.. steps.Select(step => Seen.GetFingerprint(step.Target))],
        loopStart,
        (taken, action) => _processes is null || MatchesProcess(steps[taken + 1], action));

    private bool MatchesProcess(GraphEdge step, in TAction action) =>
        step.Process == GraphEdge.Unforced || step.Process == ProcessOf(action);
}
