using System.Collections.Immutable;

namespace Interview.Questions.Kinds.Order;

/// <summary>The ordering constraints between steps: a partial order consistent with file order.</summary>
/// <param name="All">The transitive closure of the constraints, as zero-based step indexes.</param>
public sealed record StepPairs(ImmutableArray<(int Earlier, int Later)> All)
{
    /// <summary>Returns the pairs that are out of order.</summary>
    /// <param name="indexes">The place of each step.</param>
    public ImmutableArray<(int Earlier, int Later)> FindViolations(ImmutableArray<int> indexes) =>
        [.. All.Where(pair => indexes[pair.Earlier] > indexes[pair.Later])];

    /// <summary>Counts the orders that keep every pair.</summary>
    public int CountOrders(int steps)
    {
        // For each set of steps, as bits, the number of valid ways to put those steps first.
        var counts = new int[1 << steps];
        counts[0] = 1;
        var required = new int[steps];
        foreach (var (earlier, later) in All)
        {
            required[later] |= 1 << earlier;
        }

        for (var placed = 0; placed < counts.Length; placed++)
        {
            for (var step = 0; step < steps; step++)
            {
                var canComeNext = (placed & (1 << step)) == 0 && (required[step] & ~placed) == 0;
                if (canComeNext)
                {
                    counts[placed | (1 << step)] += counts[placed];
                }
            }
        }

        return counts[^1];
    }

    /// <summary>Creates a total order, in which only file order is correct.</summary>
    internal static StepPairs Chain(int steps) =>
        Of(steps, Enumerable.Range(0, Math.Max(0, steps - 1)).Select(step => (step, step + 1)));

    /// <summary>Creates the transitive closure of the given pairs.</summary>
    /// <param name="steps">How many steps there are.</param>
    /// <param name="pairs">Pairs whose first step comes earlier in the file.</param>
    internal static StepPairs Of(int steps, IEnumerable<(int Earlier, int Later)> pairs)
    {
        var known = pairs.ToHashSet();
        for (var between = 0; between < steps; between++)
        {
            var before = known.Where(pair => pair.Later == between).ToList();
            var after = known.Where(pair => pair.Earlier == between).ToList();
            known.UnionWith(from first in before from second in after select (first.Earlier, second.Later));
        }

        return new StepPairs([.. known.Order()]);
    }
}
