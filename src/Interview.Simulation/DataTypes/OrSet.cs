using System.Collections.Immutable;
using Interview.Simulation.Clocks;

namespace Interview.Simulation.DataTypes;

/// <summary>
/// An observed-remove set CRDT. A remove affects only the adds that its replica has seen, so a concurrent add wins.
/// </summary>
/// <typeparam name="T">The element type, compared with its default equality.</typeparam>
/// <remarks>
/// M. Shapiro et al., INRIA RR-7506, 2011, section 3.3.5, here without tombstones as in A. Bieniusa et al., "An
/// Optimized Conflict-free Replicated Set", 2012: each addition has a dot as its tag.
/// </remarks>
public sealed record OrSet<T> : IMergeable<OrSet<T>>
{
    private readonly DotStore<T> _store;

    /// <summary>Creates an empty set.</summary>
    public OrSet()
        : this(DotStore<T>.Empty)
    {
    }

    private OrSet(DotStore<T> store)
    {
        _store = store;
    }

    /// <summary>The distinct elements, ordered by their first tags.</summary>
    public ImmutableArray<T> Elements => [.. _store.Entries.Select(entry => entry.Value).Distinct()];

    /// <summary>Whether an element is in the set.</summary>
    public bool Contains(T element) => _store.Entries.Any(entry => AreEqual(entry.Value, element));

    /// <summary>Returns the set with an element added under a new tag, which replaces its observed tags.</summary>
    /// <param name="replica">The local replica's ID.</param>
    /// <param name="element">The element; it may be in the set already.</param>
    public OrSet<T> Add(int replica, T element) =>
        new(_store.Put(replica, element, VersionVector.Empty, (_, value) => AreEqual(value, element)));

    /// <summary>Returns the set without an element, removing only the adds that this replica has seen.</summary>
    /// <param name="element">The element, which doesn't have to be in the set.</param>
    public OrSet<T> Remove(T element) => new(_store.Without((_, value) => AreEqual(value, element)));

    /// <inheritdoc/>
    public OrSet<T> Merge(OrSet<T> other) => new(_store.Merge(other._store));

    private static bool AreEqual(T left, T right) => EqualityComparer<T>.Default.Equals(left, right);
}
