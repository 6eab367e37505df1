namespace Interview.Simulation.Kernel.Search;

/// <summary>A finished search, from which verdicts are derived.</summary>
internal sealed class SearchResult<TState, TAction>
    where TState : IEquatable<TState>
{
    private readonly StateSpace<TState, TAction> _space;
    private readonly BreadthFirst<TState, TAction> _search;

    private SearchResult(StateSpace<TState, TAction> space, BreadthFirst<TState, TAction> search)
    {
        _space = space;
        _search = search;
        try
        {
            Extent = search.Extent(search.Run());
        }
        catch (Exception thrown)
            when (thrown is not (OperationCanceledException or OutOfMemoryException) && search.Expanding >= 0)
        {
            // Steps are pure, so replaying shows whether a step threw, rather than a property or progress callback.
            Failure = space.FindFailure(space.Follow(PathTo(search.Expanding)!, loopStart: null), thrown);
            if (Failure is null)
            {
                throw;
            }

            Extent = search.Extent(SearchEnd.Failed);
        }
    }

    public SearchExtent Extent { get; }

    public Failure<TState, TAction>? Failure { get; }

    /// <summary>Runs a search.</summary>
    public static SearchResult<TState, TAction> Run(
        StateSpace<TState, TAction> space, BreadthFirst<TState, TAction> search) => new(space, search);

    /// <summary>Returns the fingerprints on a shortest path to a state, or null for None.</summary>
    public ulong[]? PathTo(int index) =>
        index == SeenStates.None ? null : [.. _search.Seen.PathTo(index).Select(_search.Seen.GetFingerprint)];

    /// <summary>Creates a property's verdict from the path to its deciding state, if any.</summary>
    public Verdict<TState, TAction> Verdict(Property<TState> property, ulong[]? way) =>
        Verdict(_space, property, way, Extent, Failure);

    /// <summary>Returns a lazy deadlock verdict that doesn't keep the search's tables alive.</summary>
    public Lazy<Verdict<TState, TAction>> Deadlocks()
    {
        var space = _space;
        var fingerprints = PathTo(_search.Deadlock);
        var extent = Extent;
        var failure = Failure;
        var property = new Property<TState>("no deadlock", PropertyKind.Never, space.IsDeadlock);
        return new(() => Verdict(space, property, fingerprints, extent, failure));
    }

    private static Verdict<TState, TAction> Verdict(
        StateSpace<TState, TAction> space,
        Property<TState> property,
        ulong[]? fingerprints,
        SearchExtent extent,
        Failure<TState, TAction>? failure)
    {
        var isReachable = property.Kind == PropertyKind.Reachable;
        if (fingerprints is not null)
        {
            var path = space.Follow(fingerprints, loopStart: null);
            return new(property, isReachable ? Outcome.Witness : Outcome.Violated, path, extent);
        }

        if (failure is not null)
        {
            return new(property, Outcome.Failed, failure.Path, extent) { Failure = failure };
        }

        if (!extent.Complete)
        {
            return new(property, Outcome.Unknown, null, extent);
        }

        return new(property, isReachable ? Outcome.Violated : Outcome.Holds, null, extent);
    }
}
