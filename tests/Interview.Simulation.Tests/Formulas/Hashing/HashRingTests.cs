using System.Collections.Immutable;
using Interview.Simulation.Formulas.Hashing;

namespace Interview.Simulation.Tests.Formulas.Hashing;

public sealed class HashRingTests
{
    private static readonly ImmutableArray<string> Keys = [.. Enumerable.Range(0, 20_000).Select(i => $"key-{i}")];

    [Fact]
    public void A_text_has_the_place_that_its_digest_spells()
    {
        // RFC 1321, appendix A.5.
        Assert.Equal("d41d8cd98f00b204e9800998ecf8427e", $"{Md5Position.Of(""):x32}");
        Assert.Equal("900150983cd24fb0d6963f7d28e17f72", $"{Md5Position.Of("abc"):x32}");
    }

    [Theory]
    // Recomputed with another MD5 and a sorted list.
    [InlineData(1, 8352, "0 0 0 8352")]
    [InlineData(10, 2904, "820 774 1310 0")]
    [InlineData(100, 4273, "1017 1326 984 946")]
    public void A_fifth_node_takes_keys_from_as_many_nodes_as_its_points_meet(int points, int moved, string given)
    {
        var movement = KeyMovement.Between(Owners(4, points), Owners(5, points), changed: 4);

        Assert.Equal(moved, movement.Moved);
        Assert.Equal(0, movement.Needless);
        Assert.Equal(1, movement.Receivers);
        Assert.Equal(given, string.Join(' ', movement.Given[..4]));
    }

    [Theory]
    [InlineData(0, .2205)]
    [InlineData(1, .1739)]
    [InlineData(2, .1032)]
    [InlineData(3, .5024)]
    public void One_point_for_each_node_gives_lopsided_shares(int node, double share)
    {
        var counted = Owners(4, 1).Count(owner => owner == node) / 20_000.0;
        Assert.Equal(share, counted, .00005);

        // The arcs match those shares, within the sampling error of 20,000 keys.
        var arc = Ring(4, 1).Shares[node];
        Assert.Equal(arc, counted, 4 * Math.Sqrt(arc * (1 - arc) / 20_000));
    }

    [Fact]
    public void A_key_in_the_place_of_a_point_belongs_to_it_and_one_past_the_last_point_to_the_first()
    {
        // n0 is at 10, n1 at 20, and n2 at 30.
        var ring = new HashRing(
            ["n0", "n1", "n2"], 1, text => text switch { "n0#0" => 10, "n1#0" => 20, "n2#0" => 30, _ => 15 });

        Assert.Equal([0, 0, 1, 1, 2, 0], new UInt128[] { 0, 10, 11, 20, 21, 31 }.Select(ring.GetOwner));
        Assert.Equal(1, ring.GetOwner("any key"));
        Assert.Equal([2, 0, 1], ring.GetOwners(25, 3));
    }

    [Theory]
    // Three keys before n0, one before n1: with room for ceil(4 / 3) = 2 the third goes on to n1, which is then full.
    [InlineData(0, "0 0 1 1")]
    // With room for ceil(1.5 * 4 / 3) = 2 likewise; with room for 4 every key stays with its owner.
    [InlineData(.5, "0 0 1 1")]
    [InlineData(2, "0 0 0 1")]
    public void A_full_node_passes_keys_on_along_the_ring(double slack, string owners)
    {
        var ring = new HashRing(
            ["n0", "n1", "n2"], 1, text => text switch { "n0#0" => 10, "n1#0" => 20, _ => 30 });

        Assert.Equal(owners, string.Join(' ', ring.Place([1, 2, 3, 15], slack)));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(.25)]
    public void With_bounded_loads_no_node_is_far_above_its_share(double slack)
    {
        var ring = Ring(4, 1);
        var placed = ring.Place([.. Keys.Select(Md5Position.Of)], slack);
        var most = placed.CountBy(owner => owner).Max(pair => pair.Value);

        Assert.Equal((1 + slack) * 5_000, most);
    }

    [Fact]
    public void A_lone_point_owns_the_whole_ring() => Assert.Equal([1.0], Ring(1, 1).Shares);

    [Fact]
    public void The_shares_of_all_nodes_make_the_ring() => Assert.Equal(1, Ring(7, 13).Shares.Sum(), 1e-12);

    [Fact]
    public void Copies_lie_on_different_nodes_and_the_first_is_the_owner()
    {
        var ring = Ring(5, 8);
        Assert.All(Keys.Take(500), key =>
        {
            var owners = ring.GetOwners(Md5Position.Of(key), 3);
            Assert.Equal(3, owners.Distinct().Count());
            Assert.Equal(ring.GetOwner(key), owners[0]);
        });
    }

    [Fact]
    public void Wrong_numbers_are_refused_with_their_range()
    {
        var refused = Assert.Throws<ArgumentOutOfRangeException>(() => Ring(3, 0));
        Assert.Equal("pointsPerNode", refused.ParamName);
        Assert.Contains("Must be from 1 to 10000", refused.Message, StringComparison.Ordinal);
        Assert.Throws<ArgumentOutOfRangeException>(() => Ring(0, 1));
        Assert.Throws<ArgumentException>(() => new HashRing(["a", "b", "a"], 1, Md5Position.Of));
        Assert.Throws<ArgumentOutOfRangeException>(() => Ring(2, 1).GetOwners(0, 3));
    }

    private static HashRing Ring(int nodes, int points) =>
        new([.. Enumerable.Range(0, nodes).Select(i => $"n{i}")], points, Md5Position.Of);

    private static ImmutableArray<int> Owners(int nodes, int points) => [.. Keys.Select(Ring(nodes, points).GetOwner)];
}
