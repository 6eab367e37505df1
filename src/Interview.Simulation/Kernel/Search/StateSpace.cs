namespace Interview.Simulation.Kernel.Search;

/// <summary>The states that a search distinguishes: a system's states, or their orbits under symmetry.</summary>
internal sealed class StateSpace<TState, TAction>
    where TState : IEquatable<TState>
{
    private readonly Pruning _pruning;
    private readonly ICanonical<TState>? _symmetry;

    public StateSpace(ISystem<TState, TAction> system, TState begin, Pruning pruning)
    {
        System = system;
        Begin = begin;
        _pruning = pruning;
        if (pruning == Pruning.Symmetry)
        {
            _symmetry = system as ICanonical<TState> ?? throw new ArgumentException(
                "The system does not say which of its states are symmetric.", nameof(system));
        }
    }

    public StateSpace(ISystem<TState, TAction> system, Pruning pruning)
        : this(system, system.Initial, pruning)
    {
    }

    public ISystem<TState, TAction> System { get; }

    /// <summary>The state in which its runs begin.</summary>
    public TState Begin { get; }

    /// <summary>Returns an instance for another thread, or null if the system doesn't support that.</summary>
    public StateSpace<TState, TAction>? ForAnotherThread() =>
        System.ForAnotherThread() is { } system ? new(system, Begin, _pruning) : null;

    /// <summary>This state space without pruning.</summary>
    public StateSpace<TState, TAction> Unpruned => new(System, Begin, Pruning.None);

    /// <summary>Returns a state's canonical representative.</summary>
    public TState Canonicalize(in TState state) => _symmetry is null ? state : _symmetry.Canonical(state);

    /// <summary>Whether nothing can happen in a state, although the system may not end there.</summary>
    public bool IsDeadlock(TState state)
    {
        var enabled = new List<TAction>();
        System.Enabled(state, enabled);
        return !enabled.Exists(action => System.TryApply(state, action, out _)) && !System.MayEnd(state);
    }

    /// <summary>Finds the step at the end of a path that throws an exception like this one, or null.</summary>
    public Failure<TState, TAction>? FindFailure(Path<TState, TAction> path, Exception thrown)
    {
        var enabled = new List<TAction>();
        var choice = -1;
        try
        {
            System.Enabled(path.Last, enabled);
            for (choice = 0; choice < enabled.Count; choice++)
            {
                System.TryApply(path.Last, enabled[choice], out _);
            }
        }
        catch (Exception replayed)
        {
            if (replayed.GetType() != thrown.GetType())
            {
                return null;
            }

            if (choice < 0)
            {
                return new(replayed, path, Choice: null, Action: default);
            }

            return new(replayed, path, choice, enabled[choice]);
        }

        return null;
    }

    /// <summary>Finds a run of real states through the states or orbits with the given fingerprints.</summary>
    /// <param name="fingerprints">The fingerprints along the path.</param>
    /// <param name="loopStart">The index of the state that the path loops back to, or null.</param>
    /// <param name="actionFilter">Selects the action for a step index when several lead to the same state.</param>
    /// <remarks>
    /// The first fingerprint is the initial state's. Under symmetry, one pass around a loop can end in a permuted
    /// state, so the loop repeats until a real state recurs.
    /// </remarks>
    public Path<TState, TAction> Follow(
        IReadOnlyList<ulong> fingerprints, int? loopStart, Func<int, TAction, bool>? actionFilter = null)
    {
        var path = new PathBuilder<TState, TAction>(System, Begin);
        StepThrough(path, fingerprints.Skip(1), actionFilter);
        if (loopStart is not { } start)
        {
            return path.Build();
        }

        var loopFingerprints = fingerprints.Skip(start + 1).ToArray();
        while (true)
        {
            for (var earlier = start; earlier < path.Length; earlier += loopFingerprints.Length)
            {
                if (path.StateAt(earlier).Equals(path.Last))
                {
                    return path.Build(earlier);
                }
            }

            StepThrough(path, loopFingerprints, actionFilter: null);
        }
    }

    private void StepThrough(
        PathBuilder<TState, TAction> path, IEnumerable<ulong> fingerprints, Func<int, TAction, bool>? actionFilter)
    {
        foreach (var fingerprint in fingerprints)
        {
            var hasStepped = path.TryStep((action, next) =>
                System.Fingerprint(Canonicalize(next)) == fingerprint
                && (actionFilter is null || actionFilter(path.Length, action)));
            if (!hasStepped)
            {
                throw new InvalidOperationException(
                    $"The system is not a pure function or not symmetric: step {path.Length + 1} of a path found "
                    + "in the search cannot be taken again.");
            }
        }
    }
}
