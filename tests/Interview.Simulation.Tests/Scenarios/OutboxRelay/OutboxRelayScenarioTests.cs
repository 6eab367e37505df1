using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.OutboxRelay;

public sealed class OutboxRelayScenarioTests
{
    [Theory]
    [InlineData("", 6, 2, 30, 0, 0, 2, 3)]
    [InlineData("relays=3", 90, 60, 30, 0, 0, 3, 4)]
    [InlineData("relays=4", 2520, 2184, 30, 0, 0, 4, 5)]
    [InlineData("relay=by-key", 6, 0, 30, 0, 0, 2, 4)]
    [InlineData("relay=by-key&relays=4", 2520, 0, 30, 0, 0, 4, 8)]
    [InlineData("relay=by-number", 6, 0, 30, 2, 0, 2, 4)]
    [InlineData("relay=by-number&transactions=3", 6, 0, 630, 96, 0, 2, 4)]
    [InlineData("relay=horizon", 6, 0, 30, 0, 2, 2, 4)]
    [InlineData("relay=horizon&transactions=3", 6, 0, 630, 0, 96, 2, 4)]
    [InlineData("relay=log&transactions=3", 6, 0, 630, 0, 0, 2, 4)]
    public void Relays_overtake_each_other_or_skip_what_is_committed_late(
        string query, int orders, int wrong, int commitOrders, int skipped, int heldBack, int messages, int afterCrash)
    {
        var run = Ran.Scenario("outbox-relay", query);

        Assert.Equal(
            [orders, wrong, commitOrders, skipped, heldBack, messages],
            run.Facts.Select(fact => ((WholeValue)fact.Value).Number));
        Assert.Equal(wrong == 0, run.Verdict("in-order").Holds);
        Assert.Equal(skipped == 0, run.Verdict("nothing-skipped").Holds);
        Assert.Equal(new WholeValue(afterCrash), Ran.Value("outbox-relay", $"{query}&crash=on", "messages"));
        Ran.Check(run);
        Ran.Check(Ran.Scenario("outbox-relay", $"{query}&crash=on"));
    }

    /// <summary>Of the orders of n relays, 2^n / (n + 1)! are right.</summary>
    [Theory]
    [InlineData(2, 6)]
    [InlineData(3, 24)]
    [InlineData(4, 120)]
    public void The_share_of_right_orders_has_a_closed_form(int relays, int factorial)
    {
        var run = Ran.Scenario("outbox-relay", $"relays={relays}");
        var (all, wrong) = ((WholeValue)run.Value("orders"), (WholeValue)run.Value("wrong-orders"));

        Assert.Equal(Fraction.Of(1 << relays, factorial), Fraction.Of(all.Number - wrong.Number, all.Number));
    }

    [Theory]
    [InlineData("", "broker receive from A: \"refunded\" \"paid\" {events = refunded, paid}", 17)]
    [InlineData(
        "crash=on", "broker receive from A: \"refunded\" \"paid\" \"paid\" {events = refunded, paid, paid}", 21)]
    [InlineData("relay=by-key", "broker receive from A: \"paid\" \"refunded\" {events = paid, refunded}", 14)]
    [InlineData("relay=by-number", "broker receive from A: 2 {events = 2}", 27)]
    [InlineData("relay=horizon", "broker receive from A: 1 2 {events = 1, 2}", 28)]
    [InlineData("relay=log", "broker receive from A: 2 1 {events = 2, 1}", 28)]
    public void The_run_shows_what_arrives(string query, string arrived, int events)
    {
        var lines = Ran.Lines("outbox-relay", query);

        Assert.Equal(arrived, lines.Last(line => line.StartsWith("broker receive", StringComparison.Ordinal)));
        Assert.Equal(events, lines.Length);
    }
}
