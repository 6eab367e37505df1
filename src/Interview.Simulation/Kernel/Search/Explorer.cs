namespace Interview.Simulation.Kernel.Search;

/// <summary>A model checker that explores a system's reachable states breadth-first.</summary>
/// <remarks>
/// Explicit-state model checking with one fingerprint for each state, as in L. Lamport, "Specifying Systems", 2002,
/// chapter 14. States are kept only while they wait to be expanded; a path is found again by taking its steps.
/// </remarks>
public static class Explorer
{
    /// <summary>Checks properties by exploring a system's reachable states breadth-first.</summary>
    /// <typeparam name="TState">The state type.</typeparam>
    /// <typeparam name="TAction">The action type.</typeparam>
    /// <param name="properties">The properties to check, or empty to only count states.</param>
    /// <param name="options">Limits and pruning.</param>
    /// <param name="cancel">
    /// Ends the search early. Undecided properties are reported as <see cref="Outcome.Unknown"/>.
    /// </param>
    /// <returns>The statistics and verdicts. An incomplete search never reports Holds.</returns>
    /// <exception cref="ArgumentException">
    /// The system doesn't implement an interface that pruning or fairness requires.
    /// </exception>
    /// <exception cref="InvalidOperationException">Different states have the same fingerprint.</exception>
    /// <remarks>Each property of kind Eventually is searched for on its own, with the same limits.</remarks>
    public static Exploration<TState, TAction> Search<TState, TAction>(
        ISystem<TState, TAction> system,
        IReadOnlyList<Property<TState>> properties,
        ExploreOptions options,
        CancellationToken cancel)
        where TState : IEquatable<TState> => SearchFrom(system, system.Initial, properties, options, cancel);

    /// <summary>Checks properties by exploring the states reachable from a given state, breadth-first.</summary>
    /// <typeparam name="TState">The state type.</typeparam>
    /// <typeparam name="TAction">The action type.</typeparam>
    /// <param name="begin">The state to start from.</param>
    /// <param name="properties">The properties to check, or empty to only count states.</param>
    /// <param name="options">Limits and pruning.</param>
    /// <param name="cancel">
    /// Ends the search early. Undecided properties are reported as <see cref="Outcome.Unknown"/>.
    /// </param>
    /// <returns>The statistics and verdicts for the states reachable from there.</returns>
    /// <exception cref="ArgumentException">
    /// The system doesn't implement an interface that pruning or fairness requires.
    /// </exception>
    /// <exception cref="InvalidOperationException">Different states have the same fingerprint.</exception>
    public static Exploration<TState, TAction> SearchFrom<TState, TAction>(
        ISystem<TState, TAction> system,
        TState begin,
        IReadOnlyList<Property<TState>> properties,
        ExploreOptions options,
        CancellationToken cancel)
        where TState : IEquatable<TState>
    {
        ValidateProperties(properties);
        var space = new StateSpace<TState, TAction>(system, begin, options.Pruning);
        var search = new StateSearch<TState, TAction>(
            space, properties.Where(property => property.Kind != PropertyKind.Eventually), options, cancel);
        var result = SearchResult<TState, TAction>.Run(space, search);
        var verdicts = new List<Verdict<TState, TAction>>();
        foreach (var property in properties)
        {
            if (property.Kind == PropertyKind.Eventually)
            {
                verdicts.Add(CheckLiveness(space, property, options, cancel));
            }
            else
            {
                var decidingState = search.Deciding(property, result.Extent.End);
                verdicts.Add(result.Verdict(property, result.PathTo(decidingState)));
            }
        }

        return new(
            search.Seen.Count, search.Generated, search.Depth, result.Extent.End, search.Seen.Bytes, [.. verdicts])
        {
            Failure = result.Failure,
            IsOutOfMemory = result.Extent.End == SearchEnd.Budget && search.Seen.Count < options.MaxStates,
            OnDeadlocks = result.Deadlocks(),
        };
    }

    private static Verdict<TState, TAction> CheckLiveness<TState, TAction>(
        StateSpace<TState, TAction> space,
        Property<TState> property,
        ExploreOptions options,
        CancellationToken cancel)
        where TState : IEquatable<TState>
    {
        // Fairness distinguishes processes, so it can't be combined with symmetry reduction.
        if (property.Fairness != Fairness.None)
        {
            space = space.Unpruned;
        }

        var search = new LassoSearch<TState, TAction>(space, property, options, cancel);
        var result = SearchResult<TState, TAction>.Run(space, search);
        return search.Counterexample() is { } path
            ? new(property, Outcome.Violated, path, result.Extent)
            : result.Verdict(property, way: null);
    }

    private static void ValidateProperties<TState>(IReadOnlyList<Property<TState>> properties)
    {
        var invalid = properties
            .Where(property => property.Kind != PropertyKind.Eventually)
            .FirstOrDefault(property => property.Whenever is not null || property.Fairness != Fairness.None);
        if (invalid is not null)
        {
            throw new ArgumentException(
                $"\"{invalid.Name}\" is of the kind {invalid.Kind}, but Whenever and Fairness are only for Eventually.",
                nameof(properties));
        }
    }
}
