using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.OutboxRelay;

public sealed class OutboxRelayScenarioTests
{
    [Theory]
    [InlineData("", 6, 2, 0, 2, 3)]
    [InlineData("relays=3", 90, 60, 0, 3, 4)]
    [InlineData("relays=4", 2520, 2184, 0, 4, 5)]
    [InlineData("relay=by-key", 6, 0, 0, 2, 4)]
    [InlineData("relay=by-key&relays=4", 2520, 0, 0, 4, 8)]
    [InlineData("relay=by-number", 30, 0, 2, 2, 4)]
    [InlineData("relay=by-number&transactions=3", 630, 0, 96, 3, 6)]
    [InlineData("relay=horizon", 30, 0, 0, 2, 4)]
    [InlineData("relay=log&transactions=3", 630, 0, 0, 3, 6)]
    public void Relays_overtake_each_other_or_skip_what_is_committed_late(
        string query, int orders, int wrong, int skipped, int messages, int afterCrash)
    {
        var run = Ran.Scenario("outbox-relay", query);

        Assert.Equal(
            [$"{orders}", $"{wrong}", $"{skipped}", $"{messages}"],
            ((string[])["orders", "wrong-orders", "skipped", "messages"]).Select(run.Fact));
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
}
