using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.DualWrite;

namespace Interview.Simulation.Tests.Scenarios.DualWrite;

public sealed class DualWriteScenarioTests
{
    private static readonly DualWriteScenario Scenario = new();

    [Theory]
    [InlineData("order=db-then-broker", "row, no event", 0, 0)]
    [InlineData("order=broker-then-db", "event, no row", 1, 1)]
    [InlineData("order=outbox", "row and event", 1, 1)]
    [InlineData("order=cdc", "row and event", 1, 1)]
    [InlineData("order=outbox&relay-duplicates=on", "row and event", 2, 2)]
    [InlineData("order=outbox&relay-duplicates=on&dedup=on", "row and event", 2, 1)]
    [InlineData("order=cdc&relay-duplicates=on", "row and event", 2, 2)]
    [InlineData("order=db-then-broker&crash=none", "row and event", 1, 1)]
    [InlineData("order=broker-then-db&crash=after", "row and event", 1, 1)]
    [InlineData("order=outbox&crash=before", "neither", 0, 0)]
    [InlineData("order=db-then-broker&relay-duplicates=on&crash=none", "row and event", 1, 1)]
    [InlineData("order=outbox&mark-first=on", "row and event", 1, 1)]
    [InlineData("order=outbox&mark-first=on&relay-duplicates=on", "row, no event", 0, 0)]
    [InlineData("order=cdc&mark-first=on&relay-duplicates=on", "row, no event", 0, 0)]
    public void What_exists_depends_on_the_order_and_the_crash(
        string query, string outcome, int deliveries, int effects)
    {
        var run = Ran.Scenario(Scenario, query);

        Assert.Equal(outcome, run.Find("outcome")!.Value.Text);
        Assert.Equal($"{deliveries}", run.Find("deliveries")!.Value.Text);
        Assert.Equal($"{effects}", run.Find("effects")!.Value.Text);
    }

    [Fact]
    public void A_relay_that_crashes_before_it_notes_what_it_did_does_it_again() => Assert.Equal(
        [
            "relay receive from database",
            "relay send",
            "relay crash",
            "relay restart",
            "relay receive from database",
            "relay send",
            "relay local",
        ],
        Ran.Scenario(Scenario, "order=cdc&relay-duplicates=on").Lines()
            .Where(line => line.StartsWith("relay ", StringComparison.Ordinal)));

    [Theory]
    [InlineData("off", Outcome.Holds, Outcome.Violated)]
    [InlineData("on", Outcome.Violated, Outcome.Holds)]
    public void A_relay_that_crashes_either_repeats_an_event_or_loses_it(string marksFirst, Outcome kept, Outcome once)
    {
        var query = $"order=outbox&relay-duplicates=on&mark-first={marksFirst}";
        var model = Scenario.Model(Settings.Read(Scenario, query).Settings);

        Assert.Equal(kept, Search("published-iff-row"));
        Assert.Equal(once, Search("effect-once"));

        Outcome Search(string property) =>
            model.Search(property, new ExploreOptions(), TestContext.Current.CancellationToken).Outcome;
    }
}
