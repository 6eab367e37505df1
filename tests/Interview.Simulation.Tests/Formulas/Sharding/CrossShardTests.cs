using Interview.Simulation.Formulas.Sharding;

namespace Interview.Simulation.Tests.Formulas.Sharding;

public sealed class CrossShardTests
{
    [Theory]
    [InlineData(10, 0, 10)]
    [InlineData(10, .1, 9.0909)]
    [InlineData(10, .3, 7.6923)]
    [InlineData(10, .5, 6.6667)]
    [InlineData(10, 1, 5)]
    [InlineData(2, 1, 1)]
    [InlineData(1, 1, 1)]
    public void Transactions_over_two_shards_take_two_slots(int shards, double share, double capacity) =>
        Assert.Equal(capacity, CrossShard.Capacity(shards, share).Value, .00005);

    [Fact]
    public void Numbers_outside_their_range_are_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => CrossShard.Capacity(0, 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => CrossShard.Capacity(1, 1.5));
    }
}
