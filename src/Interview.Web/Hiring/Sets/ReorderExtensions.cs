using System.Collections.Immutable;

namespace Interview.Web.Hiring.Sets;

/// <summary>Reorders sections and their parts.</summary>
internal static class ReorderExtensions
{
    /// <summary>Returns the list with one item moved, or unchanged if the target is out of range.</summary>
    /// <param name="index">The zero-based index of the item to move.</param>
    /// <param name="offset">The offset. Positive values move the item down.</param>
    public static ImmutableArray<T> MoveItem<T>(this ImmutableArray<T> items, int index, int offset)
    {
        var target = index + offset;
        if (target < 0 || target >= items.Length)
        {
            return items;
        }

        return items.RemoveAt(index).Insert(target, items[index]);
    }
}
