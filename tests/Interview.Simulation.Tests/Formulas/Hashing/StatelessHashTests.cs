using System.Collections.Immutable;
using Interview.Simulation.Formulas.Hashing;
using Interview.Simulation.Kernel;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Formulas.Hashing;

/// <summary>Jump hash, rendezvous hashing and Maglev's table.</summary>
public sealed class StatelessHashTests
{
    private static readonly string[] Five = ["n0", "n1", "n2", "n3", "n4"];

    /// <summary>The results for 1 to 19 buckets, from the code in J. Lamping and E. Veach's paper.</summary>
    [Theory]
    [InlineData(0, "0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0")]
    [InlineData(1, "0 0 0 0 0 0 6 6 6 6 6 6 6 6 6 6 6 17 17")]
    [InlineData(0xdeadbeef, "0 1 2 3 3 5 5 5 5 5 5 5 5 5 5 5 16 16 16")]
    [InlineData(0x0ddc0ffeebadf00d, "0 1 2 2 2 2 2 2 2 2 2 2 2 2 2 15 15 15 15")]
    public void Jump_hash_gives_the_published_buckets(ulong key, string buckets) =>
        Assert.Equal(
            buckets, string.Join(' ', Enumerable.Range(1, 19).Select(count => JumpHash.GetBucket(key, count))));

    [Fact]
    public void Without_buckets_there_is_no_jump() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => JumpHash.GetBucket(0, 0));

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(99)]
    public void A_new_bucket_takes_its_share_and_nothing_else_moves(int buckets)
    {
        var movement = KeyMovement.Between(Jumped(buckets), Jumped(buckets + 1), buckets);
        var share = HashingExpectation.MovedAtLeast(buckets, buckets + 1).Value.ToDouble();

        Assert.Equal(0, movement.Needless);
        Assert.Equal(share, movement.Share.ToDouble(), 4 * Math.Sqrt(share * (1 - share) / movement.Keys));
    }

    [Fact]
    public void Maglev_fills_its_table_as_in_the_paper()
    {
        // Eisenbud et al., table 1: offsets and skips (3, 4), (0, 2), (3, 1) of 7 slots.
        var first = PublishedMaglev.Permutation(3, 4, 7);
        var second = PublishedMaglev.Permutation(0, 2, 7);
        var third = PublishedMaglev.Permutation(3, 1, 7);

        Assert.Equal([3, 0, 4, 1, 5, 2, 6], first);
        Assert.Equal([0, 2, 4, 6, 1, 3, 5], second);
        Assert.Equal([3, 4, 5, 6, 0, 1, 2], third);
        Assert.Equal([1, 0, 1, 0, 2, 2, 0], PublishedMaglev.Populate([first, second, third]));

        // Without the second backend the third one is number 1.
        Assert.Equal([0, 0, 0, 0, 1, 1, 1], PublishedMaglev.Populate([first, third]));
    }

    [Theory, InlineData(1), InlineData(4), InlineData(101)]
    public void Numbered_nodes_use_the_table_that_their_full_preferences_give(int nodes)
    {
        const int Size = 10_007;
        var table = PublishedMaglev.Populate(
        [
            .. Enumerable.Range(0, nodes).Select(node => Hash($"n{node}"))
                .Select(hash => PublishedMaglev.Preferences(hash, SplitMix64.Mix(hash), Size)),
        ]);
        var keys = Enumerable.Range(0, 2000).Select(key => $"key-{key}").ToList();

        Assert.Equal(keys.Select(key => table[(int)(Hash(key) % Size)]), keys.Select(NumberedNodes.ByMaglev(nodes)));

        // FNV-1a, and then mixed.
        static ulong Hash(string text) => SplitMix64.Mix(
            text.Aggregate(0xCBF29CE484222325, (hash, letter) => unchecked((hash ^ letter) * 0x100000001B3)));
    }

    [Fact]
    public void Maglev_shares_differ_by_at_most_one_slot()
    {
        var table = PublishedMaglev.Populate([.. Five.Select(node => Wishes(node, 1009))]);
        var sizes = table.CountBy(backend => backend).Select(pair => pair.Value).ToArray();

        Assert.InRange(sizes.Max() - sizes.Min(), 0, 1);
    }

    private static ImmutableArray<int> Wishes(string node, int size) => PublishedMaglev.Preferences(
        (ulong)Md5Position.Of($"{node} offset"), (ulong)Md5Position.Of($"{node} skip"), size);

    private static ImmutableArray<int> Jumped(int buckets) =>
        [.. Enumerable.Range(0, 20_000).Select(key => JumpHash.GetBucket((ulong)Md5Position.Of($"{key}"), buckets))];
}
