namespace Interview.Simulation.Tests.Programs;

/// <summary>Counts the outcomes of buying the last items under alternative interpretations of the rules.</summary>
public sealed class StockTests
{
    private const string Check = "read qty -> q; require q >= 1";
    private const string Relative = "update qty = qty - 1; count sold";
    private const string Absolute = "write qty = q - 1; count sold";

    [Theory]
    [InlineData(1, 2, "1:2 2:4")]
    [InlineData(1, 3, "1:18 2:36 3:36")]
    [InlineData(1, 4, "1:360 2:720 3:864 4:576")]
    [InlineData(2, 3, "2:18 3:72")]
    [InlineData(2, 4, "2:216 3:864 4:1440")]
    [InlineData(3, 4, "3:360 4:2160")]
    public void A_check_before_the_decrement_sells_too_many(int stock, int buyers, string sold) =>
        Assert.Equal(sold, Texts.Of(Texts.Schedules(Texts.Same(buyers, Stock(stock), Check, Relative)), "sold"));

    [Theory]
    [InlineData(2, 3, "2:6 3:84")]
    [InlineData(2, 4, "2:72 3:336 4:2112")]
    [InlineData(3, 4, "3:24 4:2496")]
    public void An_absolute_write_hides_the_overselling_and_sells_even_more(int stock, int buyers, string sold) =>
        Assert.Equal(sold, Texts.Of(Texts.Schedules(Texts.Same(buyers, Stock(stock), Check, Absolute)), "sold"));

    [Fact]
    public void Counted_as_executions_a_buyer_that_is_turned_away_takes_no_second_step()
    {
        var space = Texts.Executions(Texts.Same(3, Stock(1), Check, Relative));

        Assert.Equal("1:6 2:24 3:36", Texts.Of(space, "sold"));
        Assert.Equal(66, space.Total);
    }

    private static string Stock(int stock) => $"shared qty = {stock}\ncounter sold";
}
