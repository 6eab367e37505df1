using Interview.Simulation.Scenarios.LastItem;

namespace Interview.Simulation.Tests.Scenarios.LastItem;

public sealed class LastItemScenarioTests
{
    private static readonly LastItemScenario Scenario = new();

    [Theory]
    [InlineData("", "schedules", "6")]
    [InlineData("", "oversold", "4")]
    [InlineData("", "most-sold", "2")]
    [InlineData("", "lowest-stock", "-1")]
    [InlineData("buyers=3", "most-sold", "3")]
    [InlineData("buyers=3", "lowest-stock", "-2")]
    [InlineData("buyers=3&stock=2", "oversold", "72")]
    [InlineData("buyers=3&stock=3", "oversold", "0")]
    [InlineData("buyers=3&isolation=read-committed", "most-sold", "3")]
    [InlineData("buyers=3&isolation=repeatable-read", "most-sold", "1")]
    [InlineData("buyers=3&isolation=repeatable-read", "most-aborted", "2")]
    public void The_facts_are_the_published_ones(string query, string fact, string value) =>
        Assert.Equal(value, Ran.Scenario(Scenario, query).Find(fact)!.Value.Text);

    [Theory]
    [InlineData("guarded-update")]
    [InlineData("for-update")]
    public void A_guard_or_a_lock_sells_as_many_as_there_are_or_are_wanted(string style)
    {
        foreach (var (stock, buyers) in (IEnumerable<(int, int)>)[(1, 2), (2, 2), (3, 2), (1, 3), (2, 3), (3, 3)])
        {
            var run = Ran.Scenario(Scenario, $"stock={stock}&buyers={buyers}&style={style}");

            Assert.Equal($"{Math.Min(stock, buyers)}", run.Fact("most-sold"));
        }
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    [InlineData(3, false)]
    public void A_lost_reply_takes_a_second_item_where_there_is_one(int stock, bool takesOne)
    {
        var run = Ran.Scenario(Scenario, $"stock={stock}&style=lost-reply");

        Assert.Equal(takesOne, run.Verdict("one-per-order").Holds);
        Assert.True(run.Verdict("not-oversold").Holds);
    }

    [Theory]
    [InlineData("stock=1&style=lost-reply", 1)]
    [InlineData("stock=2&style=lost-reply", 2)]
    [InlineData("stock=3&style=lost-reply", 2)]
    [InlineData("stock=1&style=lost-reply-with-key", 1)]
    [InlineData("stock=2&style=lost-reply-with-key", 1)]
    [InlineData("stock=3&style=lost-reply-with-key", 1)]
    [InlineData("stock=2&style=guarded-update", 1)]
    public void Alone_a_repeated_order_takes_two_items_where_there_are_two(string query, int items) =>
        Assert.Equal($"{items}", Ran.Scenario(Scenario, query).Find("order-takes")!.Value.Text);

    [Theory]
    [InlineData("style=lost-reply", false)]
    [InlineData("style=lost-reply&stock=2", false)]
    [InlineData("style=lost-reply&stock=3", true)]
    [InlineData("style=lost-reply-with-key", true)]
    [InlineData("", true)]
    public void A_buyer_who_has_an_item_is_not_told_that_there_is_none(string query, bool holds)
    {
        var run = Ran.Scenario(Scenario, query);

        Assert.Equal(holds, run.Verdict("told-right").Holds);
        Ran.Check(run);
    }

    [Fact]
    public void With_an_idempotency_key_the_order_is_served_exactly_once()
    {
        foreach (var stock in (int[])[1, 2, 3])
        {
            var run = Ran.Scenario(Scenario, $"stock={stock}&style=lost-reply-with-key");

            Assert.Equal("1", run.Fact("order-takes"));
            Assert.All(run.Verdicts, verdict => Assert.True(verdict.Holds, verdict.Reason));
        }
    }

    [Theory]
    [InlineData(1, 2), InlineData(1, 3), InlineData(2, 3), InlineData(3, 2)]
    public void Ignoring_the_row_count_sells_to_every_buyer_although_the_stock_stays_right(int stock, int buyers)
    {
        var run = Ran.Scenario(Scenario, $"stock={stock}&buyers={buyers}&style=guarded-update&row-count=off");

        Assert.Equal($"{buyers}", run.Fact("most-sold"));
        Assert.Equal($"{Math.Max(0, stock - buyers)}", run.Fact("lowest-stock"));
        Assert.Equal(buyers <= stock, run.Verdict("not-oversold").Holds);
        Ran.Check(run);
    }

    [Theory]
    [InlineData("style=check-then-decrement", 0)]
    [InlineData("style=guarded-update", 0)]
    [InlineData("style=for-update", 2)]
    [InlineData("style=guarded-update&isolation=read-committed", 2)]
    public void A_stalled_buyer_blocks_the_others_only_if_it_holds_a_lock_between_steps(string query, int blocked) =>
        Assert.Equal($"{blocked}", Ran.Scenario(Scenario, $"buyers=3&{query}").Fact("blocked"));
}
