using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Clocks;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Clocks;

/// <summary>Vector clocks form a lattice whose order agrees with the merge operation.</summary>
public sealed class ClockLawTests
{
    private static readonly Config Many = Config.QuickThrowOnFailure.WithReplay(2026, 1).WithMaxTest(500);

    [Fact]
    public void Merging_vector_clocks_is_taking_the_least_upper_bound() =>
        Prop.ForAll<ulong>(seed =>
        {
            var random = new Xoshiro256(seed);
            return IsLattice(
                (Clock(random), Clock(random), Clock(random)),
                (one, other) => one.Merge(other),
                (one, other) => one.Compare(other));
        }).Check(Many);

    [Fact]
    public void Merging_version_vectors_is_taking_the_least_upper_bound() =>
        Prop.ForAll<ulong>(seed =>
        {
            var random = new Xoshiro256(seed);
            return IsLattice(
                (Versions(random), Versions(random), Versions(random)),
                (one, other) => one.Merge(other),
                (one, other) => one.Compare(other));
        }).Check(Many);

    [Fact]
    public void A_hybrid_stamp_is_larger_than_all_that_it_follows_and_not_behind_the_clock() =>
        Prop.ForAll<ulong>(seed =>
        {
            var random = new Xoshiro256(seed);
            var (own, sent, reading) = (Hybrid(random), Hybrid(random), random.Below(5));
            var (ticked, received) = (own.Tick(reading), own.Receive(reading, sent));
            return ticked > own
                && ticked.Wall >= reading
                && received > own
                && received > sent
                && received.Wall == Math.Max(reading, Math.Max(own.Wall, sent.Wall));
        }).Check(Many);

    private static bool IsLattice<T>((T, T, T) three, Func<T, T, T> merge, Func<T, T, Causality> compare)
        where T : IEquatable<T>
    {
        var (a, b, c) = three;
        var both = merge(a, b);
        return both.Equals(merge(b, a))
            && merge(both, c).Equals(merge(a, merge(b, c)))
            && merge(a, a).Equals(a)
            && compare(a, b) == ByMerge(both.Equals(b), both.Equals(a))
            && compare(b, a) == Reversed(compare(a, b));
    }

    private static VectorClock Clock(Xoshiro256 random) =>
        VectorClock.Of(random.Below(3), random.Below(3), random.Below(3));

    private static VersionVector Versions(Xoshiro256 random) =>
        ClockTests.Versions((1, random.Below(3)), (4, random.Below(3)), (9, random.Below(3)));

    private static HybridTime Hybrid(Xoshiro256 random) => new(random.Below(5), random.Below(4));

    private static Causality ByMerge(bool isAtMost, bool isAtLeast) => (isAtMost, isAtLeast) switch
    {
        (true, true) => Causality.Equal,
        (true, false) => Causality.Before,
        (false, true) => Causality.After,
        (false, false) => Causality.Concurrent,
    };

    private static Causality Reversed(Causality order) => order switch
    {
        Causality.Before => Causality.After,
        Causality.After => Causality.Before,
        _ => order,
    };
}
