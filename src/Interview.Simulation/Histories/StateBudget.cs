namespace Interview.Simulation.Histories;

/// <summary>Counts and limits the states that a search explores.</summary>
/// <param name="limit">The maximum number of states.</param>
/// <param name="cancel">Stops the search at once.</param>
/// <param name="parent">The parent budget, or null.</param>
internal sealed class StateBudget(long limit, CancellationToken cancel, StateBudget? parent = null)
{
    private const int CancelCheckInterval = 1024;

    public long Used { get; private set; }

    /// <summary>The number of states remaining, ignoring the parent's limit.</summary>
    public long Left => limit - Used;

    /// <summary>Whether the budget is exhausted.</summary>
    public bool IsSpent => Left <= 0;

    /// <summary>Consumes one state, or returns false if the budget is exhausted.</summary>
    public bool TryTake()
    {
        if (Used >= limit)
        {
            return false;
        }

        if (parent is not null && !parent.TryTake())
        {
            return false;
        }

        Used++;
        if (Used % CancelCheckInterval == 0)
        {
            cancel.ThrowIfCancellationRequested();
        }

        return true;
    }

    /// <summary>Charges for states already explored. If too few remain, consumes them all and returns false.</summary>
    public bool TryTake(long states)
    {
        var taken = Math.Min(states, Left);
        Used += taken;
        return taken == states;
    }

    /// <summary>Creates an independent budget no larger than this one's remainder.</summary>
    public StateBudget CreateIndependent(long maxStates) => new(Math.Min(maxStates, Left), cancel);

    /// <summary>Creates a child budget that also draws on this one.</summary>
    public StateBudget CreateChild(long maxStates) => new(maxStates, cancel, this);
}
