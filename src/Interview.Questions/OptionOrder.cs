using System.Collections.Immutable;
using Interview.Questions.Kinds.Order;
using Interview.Simulation.Kernel;

namespace Interview.Questions;

/// <summary>The order in which options are shown.</summary>
public static class OptionOrder
{
    /// <summary>A permutation of 0 to <paramref name="count"/> − 1, the same for a seed on every machine.</summary>
    /// <param name="seed">The stored seed of the item.</param>
    /// <param name="count">How many options there are; at least 0.</param>
    public static ImmutableArray<int> Shuffled(ulong seed, int count)
    {
        var order = Enumerable.Range(0, count).ToArray();
        new Xoshiro256(seed).Shuffle(order);
        return [.. order];
    }

    /// <summary>The order of a question's options: shuffled, unless it keeps its own.</summary>
    public static ImmutableArray<int> For(Question question, ulong seed)
    {
        var count = question.OptionCount;
        var order = question.KeepsOrder ? [.. Enumerable.Range(0, count)] : Shuffled(seed, count);

        // Steps that start out in a correct order would leave nothing to move.
        var isSolved = question is OrderQuestion steps
            && steps.Pairs.All.All(pair => order.IndexOf(pair.Earlier) < order.IndexOf(pair.Later));
        return isSolved ? [.. order.Reverse()] : order;
    }
}
