using System.Numerics;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Hashing;

/// <summary>Formulas for the expected key movement and load balance of hash partitioning.</summary>
/// <remarks>
/// D. Karger et al., STOC 1997, for the ring. With v random points for each of N nodes the arcs are uniform spacings
/// (R. Pyke, "Spacings", JRSS B 27(3), 1965), so a node's share has a beta distribution.
/// </remarks>
internal static class HashingExpectation
{
    /// <summary>The maximum supported number of nodes.</summary>
    public const int MaxNodes = 10_000;

    /// <summary>Returns the fraction of keys that move when hash mod N becomes hash mod M.</summary>
    /// <param name="from">The old node count (N); from 1 to 10,000.</param>
    /// <param name="to">The new node count (M); from 1 to 10,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    /// <remarks>Both remainders repeat every lcm(N, M) hashes, and are equal for min(N, M) of them.</remarks>
    public static Explained<Fraction> MovedByModulo(int from, int to)
    {
        Required.Within(from, 1, MaxNodes);
        Required.Within(to, 1, MaxNodes);
        var cycle = (BigInteger)from * to / BigInteger.GreatestCommonDivisor(from, to);
        var stay = Math.Min(from, to);
        var moved = Fraction.Of(cycle - stay, cycle);
        return new(moved,
        [
            new("How many hashes it takes until both remainders repeat.", $"lcm({from}, {to}) = {cycle}"),
            new("How many of those have the same remainder both times.", $"min({from}, {to}) = {stay}"),
            new("All others move.", $"1 - {stay} / {cycle} = {moved}"),
        ]);
    }

    /// <summary>
    /// Returns the minimum fraction of keys that must move when the node count changes, as achieved by ring, jump, and
    /// rendezvous hashing.
    /// </summary>
    /// <param name="from">The old node count (N); from 1 to 10,000.</param>
    /// <param name="to">The new node count (M); from 1 to 10,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<Fraction> MovedAtLeast(int from, int to)
    {
        Required.Within(from, 1, MaxNodes);
        Required.Within(to, 1, MaxNodes);
        var smaller = Math.Min(from, to);
        var larger = Math.Max(from, to);
        var moved = Fraction.Of(larger - smaller, larger);
        var explanation = from <= to
            ? "Only the keys that the new nodes take over move: their fair share."
            : "Only the removed nodes' keys move: their fair share.";
        return new(moved, [new(explanation, $"({larger} - {smaller}) / {larger} = {moved}")]);
    }

    /// <summary>Returns the expected largest share of a ring with one random point per node: H_N / N.</summary>
    /// <param name="nodes">The number of nodes (N); from 1 to 10,000.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="nodes"/> is outside its range.</exception>
    public static Explained<double> LargestArc(int nodes)
    {
        Required.Within(nodes, 1, MaxNodes);
        var harmonic = 0.0;
        for (var i = nodes; i >= 1; i--)
        {
            harmonic += 1.0 / i;
        }

        return new(harmonic / nodes,
        [
            new("The harmonic number of N.", $"H_{nodes} = 1 + 1/2 + ... + 1/{nodes} = {Figure.Format(harmonic, 6)}"),
            new(
                "The mean of the largest of N arcs.",
                $"H_{nodes} / {nodes} = {Figure.Percent(harmonic / nodes, 2)}"),
        ]);
    }

    /// <summary>Returns the coefficient of variation (standard deviation / mean) of a node's share of a ring.</summary>
    /// <param name="nodes">The number of nodes (N); from 1 to 10,000.</param>
    /// <param name="points">The number of points per node (v); from 1 to 10,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<double> RelativeSpread(int nodes, int points)
    {
        Required.Within(nodes, 1, MaxNodes);
        Required.Within(points, 1, MaxNodes);
        var spread = Math.Sqrt((nodes - 1.0) / (((double)nodes * points) + 1));
        return new(spread,
        [
            new(
                "A node's share is the sum of v of the N v arcs. Divide its standard deviation by its mean.",
                $"sqrt((N - 1) / (N v + 1)) = sqrt({nodes - 1} / ({nodes} * {points} + 1)) "
                + $"= {Figure.Percent(spread, 2)}"),
        ]);
    }

    /// <summary>Estimates by sampling the fraction of keys that move when hash mod N becomes hash mod M.</summary>
    /// <param name="from">The old node count (N); from 1 to 10,000.</param>
    /// <param name="to">The new node count (M); from 1 to 10,000.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Estimate SampleMovedByModulo(int from, int to, int trials, Xoshiro256 random)
    {
        Required.Within(from, 1, MaxNodes);
        Required.Within(to, 1, MaxNodes);
        return Draw.Share(trials, () =>
        {
            var hash = random.Next();
            return hash % (uint)from != hash % (uint)to;
        });
    }
}
