using System.Collections.Immutable;

namespace Interview.Web.Hiring.Sets;

/// <summary>Reorders sections and their parts.</summary>
internal static class ReorderExtensions
{
    /// <summary>Returns the list with one item moved, or unchanged if the target is out of range.</summary>
    /// <param name="index">The zero-based index of the item to move.</param>
    /// <param name="offset">The offset. Positive values move the item down.</param>
    public static ImmutableArray<T> MoveItem<T>(this ImmutableArray<T> items, int index, int offset) =>
        index + offset >= 0 && index + offset < items.Length
            ? items.RemoveAt(index).Insert(index + offset, items[index])
            : items;
}
