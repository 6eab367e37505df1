namespace Interview.Simulation.Kernel.Search;

/// <summary>Partial-order reduction: tracks the actions that can be skipped in each frontier state.</summary>
/// <remarks>
/// P. Godefroid, "Partial-Order Methods for the Verification of Concurrent Systems", 1996, chapter 5. If b was tried
/// before a in a state, then b can be skipped after a for as long as the actions taken are independent of b: taking b
/// first reaches the same state. Breadth-first search still finds every state at its depth. Order the shortest runs to
/// a state lexicographically by choice. The search arrives first by the smallest, whose prefixes are also smallest. If
/// its next action were asleep, taking that action earlier would give a smaller run of the same length. So only the
/// first arrival's sleep set is needed.
/// </remarks>
internal sealed class SleepSets<TState, TAction>
{
    private readonly Func<TState, TAction, TAction, bool> _areIndependent;
    private readonly List<TAction> _tried = [];
    private List<TAction[]> _level = [];
    private List<TAction[]> _next = [[]];

    /// <summary>How many actions at the start of <see cref="_tried"/> form the current state's sleep set.</summary>
    private int _asleepCount;

    public SleepSets(object system)
    {
        _areIndependent = system switch
        {
            IIndependence<TAction> always => (_, first, second) => always.AreIndependent(first, second),
            IIndependenceIn<TState, TAction> perState => perState.AreIndependent,
            _ => throw new ArgumentException(
                "The system does not say which of its actions are independent.", nameof(system)),
        };
    }

    /// <summary>Advances to the next level.</summary>
    public void NextLevel()
    {
        (_level, _next) = (_next, _level);
        _next.Clear();
    }

    /// <summary>Starts the expansion of a state of the level.</summary>
    public void Expand(int positionInLevel)
    {
        _tried.Clear();
        _tried.AddRange(_level[positionInLevel]);
        _asleepCount = _tried.Count;
    }

    public bool IsAsleep(TAction action) => _tried.IndexOf(action, 0, _asleepCount) >= 0;

    /// <summary>Notes that an action was taken.</summary>
    /// <param name="state">The state before it.</param>
    /// <param name="isNew">Whether it led to a state that was not found before.</param>
    public void Record(TState state, TAction action, bool isNew)
    {
        if (isNew)
        {
            _next.Add([.. _tried.Where(other => _areIndependent(state, other, action))]);
        }

        _tried.Add(action);
    }
}

/// <summary>Identifies actions that commute in a particular state.</summary>
/// <remarks>Conditional independence: S. Katz, D. Peled, Theoretical Computer Science 101(2), 1992.</remarks>
internal interface IIndependenceIn<TState, TAction>
{
    /// <summary>Returns true only if neither action disables the other and both orders give the same state.</summary>
    bool AreIndependent(TState state, TAction one, TAction other);
}
