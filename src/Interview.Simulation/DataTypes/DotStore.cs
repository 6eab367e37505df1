using System.Collections.Immutable;
using Interview.Simulation.Clocks;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.DataTypes;

/// <summary>Values keyed by the dots of their updates, plus the causal context of all updates seen.</summary>
/// <typeparam name="T">The value type.</typeparam>
/// <remarks>
/// A known update without a value was overwritten or removed. This lets a merge distinguish unseen values from deleted
/// ones without tombstones. P. S. Almeida, A. Shoker, C. Baquero, "Delta State Replicated Data Types", JPDC 111, 2018
/// (causal data types).
/// </remarks>
internal sealed record DotStore<T>
{
    public static readonly DotStore<T> Empty = new(ImmutableSortedDictionary<Dot, T>.Empty, VersionVector.Empty);

    private readonly ImmutableSortedDictionary<Dot, T> _entries;

    private DotStore(ImmutableSortedDictionary<Dot, T> entries, VersionVector known)
    {
        _entries = entries;
        Known = known;
    }

    /// <summary>The values in the order of their dots.</summary>
    public IEnumerable<KeyValuePair<Dot, T>> Entries => _entries;

    /// <summary>The causal context: every update seen.</summary>
    public VersionVector Known { get; }

    /// <summary>Writes a value as a node's next update, replacing the values that the caller has seen.</summary>
    public DotStore<T> Put(int node, T value, VersionVector context, Func<Dot, T, bool> isReplaced)
    {
        var known = Known.Merge(context).Increment(node);
        var dot = new Dot(node, known[node]);
        var remaining = Without(isReplaced)._entries;
        return new DotStore<T>(remaining.Add(dot, value), known);
    }

    public DotStore<T> Without(Func<Dot, T, bool> isRemoved)
    {
        var removed = _entries.Where(entry => isRemoved(entry.Key, entry.Value)).Select(entry => entry.Key);
        return new(_entries.RemoveRange(removed), Known);
    }

    /// <summary>Keeps the entries that both stores have, plus those that one has and the other hasn't seen.</summary>
    public DotStore<T> Merge(DotStore<T> other)
    {
        var kept = _entries.Where(entry => other._entries.ContainsKey(entry.Key) || !other.Known.Knows(entry.Key));
        var gained = other._entries.Where(entry => !Known.Knows(entry.Key));
        return new DotStore<T>(kept.Concat(gained).ToImmutableSortedDictionary(), Known.Merge(other.Known));
    }

    public bool Equals(DotStore<T>? other) =>
        other is not null && Known.Equals(other.Known) && _entries.SequenceEqual(other._entries);

    public override int GetHashCode() => unchecked((int)Fingerprint.Of(Known.ToString()));
}
