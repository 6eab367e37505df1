using Interview.Simulation.Clocks;
using Interview.Simulation.DataTypes;

namespace Interview.Simulation.Tests.DataTypes;

public sealed class RegisterAndSetTests
{
    [Fact]
    public void An_addition_wins_over_a_concurrent_removal_and_a_seen_addition_is_removed()
    {
        var start = new OrSet<string>().Add(1, "milk").Add(1, "eggs");
        var phone = start.Remove("eggs");

        Assert.Equal(["milk"], phone.Merge(start).Elements);
        Assert.Equal(["milk", "eggs"], phone.Merge(start.Add(2, "eggs")).Elements);
        Assert.Equal(["milk", "tea"], phone.Merge(start.Add(2, "tea")).Elements);
        Assert.True(start.Contains("eggs"));
        Assert.False(phone.Contains("eggs"));
    }

    [Fact]
    public void A_removed_element_can_be_added_again()
    {
        var removed = new OrSet<string>().Add(1, "milk").Remove("milk");

        Assert.Empty(removed.Elements);
        Assert.Equal(["milk"], removed.Add(1, "milk").Elements);
        Assert.Equal(["milk"], removed.Add(1, "milk").Merge(removed).Elements);
    }

    [Fact]
    public void The_larger_stamp_survives_and_one_stamp_has_one_value()
    {
        var register = new LwwRegister<string, Stamp>("old", new Stamp(5, 1));

        Assert.Equal("new", register.Write("new", new Stamp(6, 1)).Value);
        Assert.Equal("old", register.Write("new", new Stamp(4, 9)).Value);
        Assert.Equal("tie", register.Write("tie", new Stamp(5, 2)).Value);
        Assert.Throws<ArgumentException>(() => register.Write("other", new Stamp(5, 1)));
    }

    [Fact]
    public void A_counter_refuses_to_shrink_where_it_can_only_grow()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => GCounter.Zero.Add(1, -1));
        Assert.Equal(3, GCounter.Zero.Add(1, 1).Merge(GCounter.Zero.Add(2, 2)).Value);
        Assert.Equal(-1, PNCounter.Zero.Add(1, 1).Merge(PNCounter.Zero.Add(2, -2)).Value);
    }
}
