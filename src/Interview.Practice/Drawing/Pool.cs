using System.Collections.Immutable;

namespace Interview.Practice.Drawing;

/// <summary>Draws questions or variants without repeats until all have been seen.</summary>
public static class Pool
{
    /// <summary>Draws the least seen items first, breaking ties with the seed.</summary>
    /// <param name="pool">The items, in a stable order.</param>
    /// <param name="count">How many to draw, from 0; a smaller pool is drawn whole.</param>
    /// <param name="timesSeen">Returns the number of times that the learner has seen an item.</param>
    /// <param name="seed">The random seed. The same seed gives the same draw.</param>
    /// <typeparam name="T">The item type.</typeparam>
    /// <exception cref="ArgumentOutOfRangeException">The count is below 0.</exception>
    public static ImmutableArray<T> Draw<T>(IEnumerable<T> pool, int count, Func<T, int> timesSeen, ulong seed)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        return
        [
            .. pool.Index()
                .OrderBy(candidate => timesSeen(candidate.Item))
                .ThenBy(candidate => SeededRandom.Bits(seed, (ulong)candidate.Index))
                .Take(count)
                .Select(candidate => candidate.Item),
        ];
    }
}
