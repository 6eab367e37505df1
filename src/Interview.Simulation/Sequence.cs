using System.Collections;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;

namespace Interview.Simulation;

/// <summary>An immutable list with value equality, as model checker states require.</summary>
/// <typeparam name="T">The item type.</typeparam>
/// <remarks>By contrast, <c>ImmutableArray</c> compares by reference.</remarks>
[CollectionBuilder(typeof(Sequence), nameof(Sequence.Of))]
public readonly struct Sequence<T> : IEquatable<Sequence<T>>, IReadOnlyList<T>
{
    private readonly ImmutableArray<T> _items;

    private Sequence(ImmutableArray<T> items, int count)
    {
        _items = items;
        Count = count;
    }

    /// <summary>The items as an array, which is never <c>default</c>.</summary>
    public ImmutableArray<T> Items => _items.IsDefault ? [] : _items;

    /// <inheritdoc/>
    public int Count { get; }

    /// <inheritdoc/>
    public T this[int index] => _items[index];

    /// <summary>Whether two lists have equal items in the same order.</summary>
    public static bool operator ==(Sequence<T> left, Sequence<T> right) => left.Equals(right);

    /// <summary>Whether two lists differ.</summary>
    public static bool operator !=(Sequence<T> left, Sequence<T> right) => !left.Equals(right);

    /// <summary>Wraps an array without copying it.</summary>
    /// <param name="items">The items in order.</param>
    internal static Sequence<T> Over(ImmutableArray<T> items) => new(items, items.Length);

    /// <summary>Returns a copy with the item appended.</summary>
    public Sequence<T> Add(T item) => Over(Items.Add(item));

    /// <summary>Returns a copy with the item at an index replaced.</summary>
    /// <param name="index">The zero-based index.</param>
    /// <param name="item">The new item.</param>
    public Sequence<T> With(int index, T item) => Over(Items.SetItem(index, item));

    /// <summary>Returns a copy without the first occurrence of an item.</summary>
    public Sequence<T> Without(T item) => Over(Items.Remove(item));

    /// <summary>Returns the zero-based index of an item's first occurrence, or -1 if not found.</summary>
    public int IndexOf(T item) => Items.IndexOf(item);

    /// <inheritdoc/>
    public bool Equals(Sequence<T> other) =>
        _items == other._items || Items.AsSpan().SequenceEqual(other.Items.AsSpan());

    /// <inheritdoc/>
    public override bool Equals(object? obj) => obj is Sequence<T> other && Equals(other);

    /// <inheritdoc/>
    /// <remarks>For in-memory tables only: it is stable across processes only if the items' hash codes are.</remarks>
    public override int GetHashCode()
    {
        var hash = Count;
        foreach (var item in Items)
        {
            hash = unchecked((hash * 31) + (item is null ? 0 : EqualityComparer<T>.Default.GetHashCode(item)));
        }

        return hash;
    }

    /// <summary>Returns an enumerator that doesn't allocate.</summary>
    public ImmutableArray<T>.Enumerator GetEnumerator() => Items.GetEnumerator();

    IEnumerator<T> IEnumerable<T>.GetEnumerator() => ((IEnumerable<T>)Items).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => ((IEnumerable)Items).GetEnumerator();
}

/// <summary>Creates immutable lists with value equality.</summary>
public static class Sequence
{
    /// <summary>Wraps an array without copying it.</summary>
    /// <param name="items">The items in order.</param>
    /// <typeparam name="T">The item type.</typeparam>
    public static Sequence<T> Over<T>(ImmutableArray<T> items) => Sequence<T>.Over(items);

    /// <summary>Creates a sequence from the given items.</summary>
    /// <param name="items">The items in order.</param>
    /// <typeparam name="T">The item type.</typeparam>
    public static Sequence<T> Of<T>(ReadOnlySpan<T> items) => Over<T>([.. items]);

    /// <summary>Creates a sequence that repeats one item.</summary>
    /// <param name="count">The number of copies; at least 0.</param>
    /// <typeparam name="T">The item type.</typeparam>
    public static Sequence<T> Repeat<T>(int count, T item) =>
        Over<T>([.. Enumerable.Repeat(item, count)]);
}
