using System.Runtime.CompilerServices;
using Interview.Simulation.Kernel.Shapes;

namespace Interview.Simulation.Kernel;

/// <summary>A transition system: an initial state, and the actions enabled in each state.</summary>
/// <typeparam name="TState">The state type. A search visits equal states only once.</typeparam>
/// <typeparam name="TAction">The action type.</typeparam>
/// <remarks>
/// All members must be pure and deterministic across processes. Stepping, rewinding, exhaustive search, replay, and
/// links are all built on this interface, as in explicit-state model checkers. Faults are ordinary actions. L. Lamport,
/// "Specifying Systems", 2002, chapter 2.
/// </remarks>
public interface ISystem<TState, TAction>
    where TState : IEquatable<TState>
{
    /// <summary>The state in which every run begins.</summary>
    TState Initial { get; }

    /// <summary>Adds the actions that can be taken in a state.</summary>
    /// <param name="into">
    /// The collection that receives the actions. The order must be stable, because links store action indexes.
    /// </param>
    void Enabled(in TState state, ICollection<TAction> into);

    /// <summary>Computes the state that results from an action.</summary>
    /// <param name="state">The current state, which must not be modified.</param>
    /// <param name="action">One of the actions enabled in it.</param>
    /// <param name="next">The resulting state.</param>
    /// <returns>
    /// False if the action isn't a step at all, such as an ignored message, so a search doesn't count it as generated.
    /// A step that returns to the same state returns true.
    /// </returns>
    bool TryApply(in TState state, in TAction action, out TState next);

    /// <summary>Returns a 64-bit hash of a state that is stable across processes and machines.</summary>
    /// <remarks>The hash must cover every field: a search throws if different states have the same hash.</remarks>
    ulong Fingerprint(in TState state);

    /// <summary>Whether a run may end in a state; by default, every state without a step is a deadlock.</summary>
    /// <param name="state">A state in which nothing can happen.</param>
    bool MayEnd(in TState state) => false;

    /// <summary>Returns an instance that another thread can use concurrently, or null if unsupported.</summary>
    /// <returns>
    /// This instance if it is stateless, or a new instance. The default, null, makes searches single-threaded, which is
    /// slower but gives the same result.
    /// </returns>
    ISystem<TState, TAction>? ForAnotherThread() => null;

    /// <summary>Estimates a state's size in bytes in the search frontier, excluding shared data.</summary>
    /// <remarks>
    /// The default is the value's size plus, if it has references, the measured size of its objects (at least 256).
    /// Large objects shared with the initial state are excluded. Override this if states share other objects, or for
    /// speed.
    /// </remarks>
    int BytesOf(in TState state)
    {
        if (!RuntimeHelpers.IsReferenceOrContainsReferences<TState>())
        {
            return Unsafe.SizeOf<TState>();
        }

        var objectBytes = ObjectSize.Measure(state, this, static system => system.Initial);
        return Unsafe.SizeOf<TState>() + Math.Max(256, objectBytes);
    }
}
