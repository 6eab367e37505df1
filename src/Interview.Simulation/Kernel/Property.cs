namespace Interview.Simulation.Kernel;

/// <summary>A named safety, liveness, or reachability property for a search to check.</summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <param name="Name">The property in a few words, such as "at most one leader in a term".</param>
/// <param name="Kind">When <paramref name="Holds"/> must be true: always, never, eventually, and so on.</param>
/// <param name="Holds">A pure predicate over one state.</param>
public sealed record Property<TState>(string Name, PropertyKind Kind, Func<TState, bool> Holds)
{
    /// <summary>The property as a sentence. Defaults to its name.</summary>
    public string Text { get; init; } = Name;

    /// <summary>
    /// An optional trigger for <see cref="PropertyKind.Eventually"/>: the property must become true after every
    /// matching state, not just once (leads-to in TLA+). Only searches check this.
    /// </summary>
    public Func<TState, bool>? Whenever { get; init; }

    /// <summary>The fairness assumption for <see cref="PropertyKind.Eventually"/>; none by default.</summary>
    public Fairness Fairness { get; init; }

    /// <summary>Whether a single state is enough to violate or satisfy the property.</summary>
    internal bool IsDecidedBy(TState state)
    {
        if (Kind == PropertyKind.AlwaysReachable || Whenever is not null)
        {
            return false;
        }

        return Kind == PropertyKind.Always ? !Holds(state) : Holds(state);
    }
}

/// <summary>Specifies when a property's predicate must be true.</summary>
public enum PropertyKind
{
    /// <summary>
    /// The predicate is true in every reachable state. A counterexample is a path to a state where it is false.
    /// </summary>
    Always,

    /// <summary>
    /// The predicate is false in every reachable state. A counterexample is a path to a state where it is true.
    /// </summary>
    Never,

    /// <summary>The predicate is true in some reachable state. A path to that state is a witness.</summary>
    Reachable,

    /// <summary>
    /// The predicate becomes true on every complete or infinite path. A counterexample ends or loops (a lasso) without
    /// satisfying it. See <see cref="Fairness"/>.
    /// </summary>
    Eventually,

    /// <summary>
    /// A state that satisfies the predicate is reachable from every state (AG EF in CTL). A counterexample leads to the
    /// nearest deadlock that doesn't satisfy it or, failing that, the nearest inescapable loop.
    /// </summary>
    AlwaysReachable,
}
