using System.Collections.Immutable;

namespace Interview.Web.Hiring.Sets;

/// <summary>Reorders sections and their parts.</summary>
internal static class ReorderExtensions
{
    /// <summary>Returns the list with one item moved, or unchanged if the target is out of range.</summary>
    /// <param name="place">The zero-based index of the item to move.</param>
    /// <param name="step">The offset. Positive values move the item down.</param>
    public static ImmutableArray<T> MoveItem<T>(this ImmutableArray<T> all, int place, int step) =>
        place + step >= 0 && place + step < all.Length
            ? all.RemoveAt(place).Insert(place + step, all[place])
            : all;
}
