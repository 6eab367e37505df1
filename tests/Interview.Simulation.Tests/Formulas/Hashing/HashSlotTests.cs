using System.Text;
using Interview.Simulation.Formulas.Hashing;

namespace Interview.Simulation.Tests.Formulas.Hashing;

public sealed class HashSlotTests
{
    [Fact]
    public void The_checksum_is_xmodems() => Assert.Equal(0x31C3, HashSlot.Crc16(Encoding.ASCII.GetBytes("123456789")));

    [Theory]
    [InlineData("123456789", 12739)]
    [InlineData("{42}", 8000)]
    [InlineData("42", 8000)]
    [InlineData("order:{42}:items", 8000)]
    public void A_key_has_the_slot_of_its_tag(string key, int slot) => Assert.Equal(slot, HashSlot.Of(key));

    [Theory]
    // The examples of the Redis Cluster specification.
    [InlineData("{user1000}.following", "user1000")]
    [InlineData("foo{}{bar}", "foo{}{bar}")]
    [InlineData("foo{{bar}}zap", "{bar")]
    [InlineData("foo{bar}{zap}", "bar")]
    [InlineData("foo}bar{", "foo}bar{")]
    public void Only_the_first_pair_of_braces_counts_and_not_when_empty(string key, string hashed) =>
        Assert.Equal(hashed, HashSlot.Hashed(key));

    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(100)]
    public void Adding_and_removing_a_node_moves_only_its_slots_and_stays_even(int nodes)
    {
        var table = SlotTable.Even(HashSlot.Count, nodes);
        var more = table.WithNode();
        var again = more.WithoutLastNode();

        Assert.All(
            (SlotTable[])[table, more, again], table => Assert.InRange(table.Sizes.Max() - table.Sizes.Min(), 0, 1));
        Assert.Equal(HashSlot.Count / (nodes + 1), more.Sizes[nodes]);
        Assert.Equal(0, KeyMovement.Between(table.Owners, more.Owners, nodes).Needless);
        Assert.Equal(0, KeyMovement.Between(more.Owners, again.Owners, nodes).Needless);
        Assert.Equal(table.Sizes.Order(), again.Sizes.Order());
    }

    [Fact]
    public void The_last_node_of_all_stays() =>
        Assert.Throws<InvalidOperationException>(() => SlotTable.Even(8, 1).WithoutLastNode());
}
