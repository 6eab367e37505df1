using Interview.Simulation.Kernel.Shapes;

namespace Interview.Simulation.Kernel.Search;

/// <summary>A breadth-first search that stores full states only for the current and next levels.</summary>
internal abstract class BreadthFirst<TState, TAction>(
    StateSpace<TState, TAction> space, ExploreOptions options, CancellationToken cancel)
    where TState : IEquatable<TState>
{
    private const int ProgressEvery = 10_000;

    private readonly List<TAction> _enabled = [];
    private WaitingStates<TState> _level = WaitingStates<TState>.Of(space.System);
    private WaitingStates<TState> _next = WaitingStates<TState>.Of(space.System);
    private int _nextStart;
    private long _levelBytes;
    private long _nextBytes;
    private SearchEnd? _end;

    public SeenStates Seen { get; } = new();

    /// <summary>The index of the first deadlocked state, or None.</summary>
    public int Deadlock { get; private set; } = SeenStates.None;

    /// <summary>The index of the state being expanded, or None.</summary>
    public int Expanding { get; private set; } = SeenStates.None;

    public long Generated { get; private set; }

    public int Depth { get; private set; }

    /// <summary>Returns the search's statistics.</summary>
    public SearchExtent Extent(SearchEnd end) => new(Seen.Count, Generated, Depth, end);

    protected StateSpace<TState, TAction> Space => space;

    protected StateSample<TState> Kept { get; } = new(options);

    protected SleepSets<TState, TAction>? Sleep { get; init; }

    /// <summary>The parallel expander for large levels, used when individual edges aren't needed.</summary>
    protected LevelExpander<TState, TAction>? Expander { get; init; }

    /// <summary>Runs the search and returns why it ended.</summary>
    public SearchEnd Run()
    {
        Generated = 1;
        Discover(space.Canonicalize(space.Begin), SeenStates.None);
        while (_end is null && _next.Count > 0)
        {
            Depth++;
            if (Depth == options.MaxDepth)
            {
                return SearchEnd.DepthBound;
            }

            ExpandLevel();
        }

        return _end ?? SearchEnd.Exhausted;
    }

    /// <summary>Whether the search has its answer and can stop.</summary>
    protected abstract bool IsDecided { get; }

    /// <summary>The memory used in addition to the states, in bytes.</summary>
    protected virtual long OtherBytes => 0;

    private long Bytes =>
        Seen.BytesToAdd + _levelBytes + _nextBytes + _level.SharedBytes + _next.SharedBytes + Kept.Bytes + OtherBytes;

    /// <summary>Whether to include a state in the search.</summary>
    protected virtual bool Admits(in TState state) => true;

    /// <summary>Called when a new state is discovered.</summary>
    protected abstract void Found(in TState state, int index);

    /// <summary>Called for each transition. The target is None if it is outside the search.</summary>
    protected virtual void Edge(int from, int to, in TAction action)
    {
    }

    /// <summary>Called after a state is expanded.</summary>
    /// <param name="index">The state.</param>
    /// <param name="steps">How many actions could be taken in it.</param>
    protected virtual void Expanded(int index, int steps)
    {
    }

    private void ExpandLevel()
    {
        (_level, _next) = (_next, _level);
        _levelBytes = _nextBytes;
        _nextBytes = 0;
        _next.Clear();
        var start = _nextStart;
        _nextStart = Seen.Count;
        Sleep?.NextLevel();
        var position = Expander?.Expand(_level, start, () => options.MaxBytes - Bytes, Merge, cancel) ?? 0;
        for (; position < _level.Count && _end is null; position++)
        {
            if (cancel.IsCancellationRequested)
            {
                _end = SearchEnd.Cancelled;
            }
            else
            {
                Sleep?.Expand(position);
                Expand(_level[position], start + position);
            }
        }
    }

    /// <summary>Merges a worker's results as if this thread had found them. Returns false if the search ends.</summary>
    private bool Merge(LevelPart<TState, TAction> part)
    {
        var before = Generated;
        foreach (ref readonly var found in part.Found)
        {
            Generated = before + found.Generated;
            Expanding = found.Parent;
            if (Deadlock == SeenStates.None && part.Deadlock < found.Parent)
            {
                Deadlock = part.Deadlock;
            }

            Discover(found.State, found.Fingerprint, found.Parent, found.Bytes);
            if (_end is not null)
            {
                return false;
            }
        }

        Generated = before + part.Generated;
        if (Deadlock == SeenStates.None)
        {
            Deadlock = part.Deadlock;
        }

        if (part.Fault is { } fault)
        {
            Expanding = fault.Index;
            fault.Thrown.Throw();
        }

        if (cancel.IsCancellationRequested)
        {
            _end = SearchEnd.Cancelled;
        }

        return _end is null;
    }

    private void Expand(in TState state, int index)
    {
        var system = space.System;
        Expanding = index;
        _enabled.Clear();
        system.Enabled(state, _enabled);
        var steps = 0;
        for (var choice = 0; choice < _enabled.Count && _end is null; choice++)
        {
            var action = _enabled[choice];
            if (Sleep?.IsAsleep(action) == true || !system.TryApply(state, action, out var next))
            {
                continue;
            }

            steps++;
            Generated++;
            var countBefore = Seen.Count;
            var target = Discover(space.Canonicalize(next), index);
            Edge(index, target, action);
            Sleep?.Record(state, action, isNew: Seen.Count > countBefore);
        }

        if (_end is null)
        {
            if (Deadlock == SeenStates.None && steps == 0 && IsDeadlock(state))
            {
                Deadlock = index;
            }

            Expanded(index, steps);
            EndIfDecided();
        }
    }

    /// <summary>Whether a state with no steps taken is really deadlocked, rather than pruned by sleep sets.</summary>
    private bool IsDeadlock(in TState state) => Sleep is null ? !space.System.MayEnd(state) : space.IsDeadlock(state);

    /// <summary>Finds or adds a state and returns its index, or None if it is excluded or over budget.</summary>
    private int Discover(in TState state, int parent)
    {
        if (!Admits(state))
        {
            return SeenStates.None;
        }

        return Discover(state, space.System.Fingerprint(state), parent);
    }

    private int Discover(in TState state, ulong fingerprint, int parent, int? measuredBytes = null)
    {
        var index = Seen.Find(fingerprint);
        if (index != SeenStates.None)
        {
            if (Kept.Now.Differs(index, state))
            {
                ThrowIfDifferent(Kept[index], state);
            }

            return index;
        }

        var bytes = measuredBytes ?? space.System.BytesOf(state);
        _nextBytes += bytes;
        if (Seen.Count == options.MaxStates || Bytes > options.MaxBytes)
        {
            _end = SearchEnd.Budget;
            return SeenStates.None;
        }

        index = Seen.Add(fingerprint, parent);
        var sharedBytesBefore = _next.SharedBytes;
        _next.Add(state);
        Kept.Add(state, index, bytes + (int)(_next.SharedBytes - sharedBytesBefore));
        Found(state, index);
        EndIfDecided();
        if (Seen.Count % ProgressEvery == 0)
        {
            options.Progress?.Invoke(new(Seen.Count, Depth + 1));
        }

        return index;
    }

    private void ThrowIfDifferent(TState known, TState state)
    {
        if (FieldComparer.Between(known, state) is { } field)
        {
            Expanding = SeenStates.None;
            throw new InvalidOperationException(
                $"Two states have the same fingerprint, but differ in state{field}. A search would skip one of them "
                + "and could prove what isn't true. Add that field to the fingerprint or, if it's there and can be "
                + "negative, return Fingerprint.SignedValue.");
        }
    }

    private void EndIfDecided()
    {
        if (IsDecided)
        {
            _end = SearchEnd.Decided;
        }
    }
}
