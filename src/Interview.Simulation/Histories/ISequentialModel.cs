namespace Interview.Simulation.Histories;

/// <summary>
/// An object's sequential specification: its behavior with one client at a time, against which histories are checked.
/// </summary>
/// <typeparam name="TState">The object's immutable state type.</typeparam>
/// <typeparam name="TOperation">The request type.</typeparam>
/// <typeparam name="TResult">The result type.</typeparam>
/// <remarks>
/// Pure and deterministic: in a given state an operation has one answer. Every operation can be applied in every
/// state. M. Herlihy, J. Wing, "Linearizability", ACM TOPLAS 12(3), 1990, section 2.
/// </remarks>
public interface ISequentialModel<TState, TOperation, TResult>
    where TState : IEquatable<TState>
    where TResult : IEquatable<TResult>
{
    /// <summary>The state before the first operation.</summary>
    TState Initial { get; }

    /// <summary>Applies an operation to a state and returns its result.</summary>
    /// <param name="state">The current state, which must not be modified.</param>
    /// <param name="operation">The client's request.</param>
    /// <param name="next">The next state, which equals the current state if nothing changes.</param>
    /// <returns>The operation's result.</returns>
    TResult Apply(in TState state, in TOperation operation, out TState next);

    /// <summary>Returns a 64-bit hash of a state that is stable across processes.</summary>
    ulong Fingerprint(in TState state);

    /// <summary>Determines whether one operation might be needed to explain another's result.</summary>
    /// <param name="operation">An operation whose times and answer are not known.</param>
    /// <param name="seen">The operation whose result needs explaining.</param>
    /// <returns>
    /// False only if removing <paramref name="operation"/> from a legal order can't affect <paramref name="seen"/>.
    /// True is always safe; false speeds up finding minimal cores.
    /// </returns>
    bool Explains(in TOperation operation, Operation<TOperation, TResult> seen) => true;

    /// <summary>Determines whether an operation with the given result is read-only in every state.</summary>
    /// <param name="operation">An operation, such as a read.</param>
    /// <param name="result">The operation's result.</param>
    /// <returns>True if it is read-only, which speeds up checks. False is always safe.</returns>
    bool ChangesNothing(in TOperation operation, TResult result) => false;
}
