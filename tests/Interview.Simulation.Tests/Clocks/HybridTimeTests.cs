using Interview.Simulation.Clocks;

namespace Interview.Simulation.Tests.Clocks;

public sealed class HybridTimeTests
{
    /// <summary>Every case of figure 5 of the paper, worked out by hand.</summary>
    [Theory]
    [InlineData("(10,2)", 11, "(11,0)")]
    [InlineData("(10,2)", 10, "(10,3)")]
    [InlineData("(10,2)", 3, "(10,3)")]
    public void An_event_takes_the_reading_or_counts_up(string before, int reading, string after) =>
        Assert.Equal(after, At(before).Tick(reading).ToString());

    [Theory]
    [InlineData("(10,2)", 9, "(10,5)", "(10,6)")]
    [InlineData("(10,5)", 10, "(10,2)", "(10,6)")]
    [InlineData("(10,2)", 10, "(9,7)", "(10,3)")]
    [InlineData("(9,7)", 10, "(10,2)", "(10,3)")]
    [InlineData("(9,7)", 10, "(9,9)", "(10,0)")]
    public void A_receipt_continues_whichever_has_the_largest_wall_part(
        string before, int reading, string sent, string after) =>
        Assert.Equal(after, At(before).Receive(reading, At(sent)).ToString());

    /// <summary>The same history under figure 5 of the paper, where a receive is a single event.</summary>
    [Fact]
    public void A_receipt_of_one_event_counts_one_less_where_the_own_clock_leads()
    {
        var clock = default(HybridTime);

        Assert.Equal(new(5, 0), clock = clock.Tick(5));
        Assert.Equal(new(6, 0), clock = clock.Tick(6));
        Assert.Equal(new(10, 6), clock = clock.Receive(10, new(10, 5)));
        Assert.Equal(new(10, 7), clock = clock.Tick(7));
        Assert.Equal(new(10, 8), clock = clock.Receive(8, new(10, 4)));
        Assert.Equal(new(10, 100), clock = clock.Receive(10, new(10, 99)));
        Assert.Equal(new(11, 0), clock = clock.Receive(11, new(10, 31)));
        Assert.Equal(new(11, 1), clock.Tick(11));
    }

    [Fact]
    public void Stamps_are_ordered_by_wall_part_and_then_by_logical_part()
    {
        HybridTime small = new(9, 7), large = new(10, 0);

        Assert.True(small < large && large > small && small <= large && large >= small);
    }

    private static HybridTime At(string text)
    {
        var parts = text.Trim('(', ')').Split(',');
        return new HybridTime(
            long.Parse(parts[0], System.Globalization.CultureInfo.InvariantCulture),
            int.Parse(parts[1], System.Globalization.CultureInfo.InvariantCulture));
    }
}
