using Interview.Simulation.Scenarios.LastItem;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.LastItem;

public sealed class LastItemScenarioTests
{
    private static readonly LastItemScenario Scenario = new();

    [Theory]
    [InlineData("", "schedules", "6")]
    [InlineData("", "sold-1", "2")]
    [InlineData("", "sold-2", "4")]
    [InlineData("", "oversold", "4")]
    [InlineData("", "oversold-share", "2/3")]
    [InlineData("buyers=3", "schedules", "90")]
    [InlineData("buyers=3", "sold-1", "18")]
    [InlineData("buyers=3", "sold-2", "36")]
    [InlineData("buyers=3", "sold-3", "36")]
    [InlineData("buyers=3", "oversold", "72")]
    [InlineData("buyers=3&stock=2", "sold-2", "18")]
    [InlineData("buyers=3&stock=2", "sold-3", "72")]
    [InlineData("buyers=3&stock=2", "oversold", "72")]
    [InlineData("buyers=3&stock=3", "oversold", "0")]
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

            Assert.Equal(
                run.Find("schedules")!.Value, run.Find($"sold-{Math.Min(stock, buyers)}")!.Value);
        }
    }

    /// <summary>
    /// A separate program counted all interleavings. A tries twice, and every other buyer tries once.
    /// </summary>
    [Theory]
    [InlineData(1, 2, 0, 3)]
    [InlineData(1, 3, 0, 30)]
    [InlineData(2, 2, 1, 5)]
    [InlineData(2, 3, 6, 54)]
    [InlineData(3, 2, 6, 0)]
    [InlineData(3, 3, 24, 66)]
    public void A_lost_reply_takes_a_second_item_where_there_is_one_and_else_says_that_there_is_none(
        int stock, int buyers, int doubled, int toldWrong)
    {
        var run = Ran.Scenario(Scenario, $"stock={stock}&buyers={buyers}&style=lost-reply");

        Assert.Equal($"{doubled}", run.Fact("doubled"));
        Assert.Equal($"{toldWrong}", run.Fact("told-wrong"));
        Assert.Equal("0", run.Fact("oversold"));
    }

    [Fact]
    public void With_two_in_stock_the_repetition_takes_the_second_unless_another_buyer_was_first()
    {
        // Of the 6 orders only AABB has both attempts of A before B takes the second item.
        var run = Ran.Scenario(Scenario, "stock=2&style=lost-reply");

        Assert.Equal("1", run.Find("doubled")!.Value.Text);
        Assert.False(run.Verdicts[1].Holds);
        Assert.True(run.Verdicts[0].Holds);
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

    [Fact]
    public void With_one_in_stock_the_repetition_finds_none_although_the_item_was_bought()
    {
        // A buys in the schedules in which its first attempt is before B's: 3 of 6.
        Assert.Equal("3", Ran.Scenario(Scenario, "style=lost-reply").Find("told-wrong")!.Value.Text);
        Assert.Equal("0", Ran.Scenario(Scenario, "style=lost-reply-with-key").Find("told-wrong")!.Value.Text);
    }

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
    public void A_lost_reply_does_not_arrive_and_the_retry_is_told_that_there_is_none()
    {
        var run = Ran.Scenario(Scenario, "style=lost-reply");
        var told = run.Trace.Events
            .Where(other => other.Kind is TraceEventKind.Drop or TraceEventKind.Violation
                || (other.Lane == 0 && other.Kind == TraceEventKind.Receive))
            .ToArray();

        Assert.Equal(["A drop from store", "A receive from store", "store violation"], told.Select(run.Trace.Line));
        Assert.Contains("sold out", told[1].Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void With_an_idempotency_key_the_retry_learns_that_the_order_was_served(int stock)
    {
        var events = Ran.Scenario(Scenario, $"stock={stock}&style=lost-reply-with-key").Trace.Events;

        var reply = Assert.Single(events, other => other is { Lane: 0, Kind: TraceEventKind.Receive });
        Assert.Contains("served", reply.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void With_an_idempotency_key_the_order_is_served_exactly_once()
    {
        foreach (var stock in (int[])[1, 2, 3])
        {
            var run = Ran.Scenario(Scenario, $"stock={stock}&style=lost-reply-with-key");

            Assert.Equal("0", run.Find("doubled")!.Value.Text);
            Assert.All(run.Verdicts, verdict => Assert.True(verdict.Holds, verdict.Reason));
        }
    }
}
