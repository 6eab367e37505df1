using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.Gossip;

public sealed class GossipScenarioTests
{
    private const string Id = "gossip";

    [Theory]
    [InlineData(2, "1.000")]
    [InlineData(3, "2.333")]
    [InlineData(4, "3.191")]
    [InlineData(8, "5.378")]
    [InlineData(16, "7.414")]
    [InlineData(32, "9.329")]
    [InlineData(64, "11.158")]
    [InlineData(128, "12.931")]
    public void Everybody_knows_after_so_many_rounds_on_average(int nodes, string rounds) =>
        Assert.Equal(rounds, Ran.Fact(Id, $"nodes={nodes}", "expected-rounds"));

    [Theory]
    // With two nodes, each round succeeds half the time, so 7 rounds suffice in 99% of cases.
    [InlineData("nodes=2&loss=50&deadline=6", "7", false)]
    [InlineData("nodes=2&loss=50&deadline=7", "7", true)]
    [InlineData("nodes=3&fanout=2&deadline=1", "1", true)]
    public void The_deadline_is_kept_when_99_of_100_rumours_are_in_time(string query, string rounds, bool holds)
    {
        Assert.Equal(rounds, Ran.Fact(Id, query, "almost-sure-rounds"));
        Assert.Equal(holds, Ran.Holds(Id, query, "everybody-in-time"));
    }

    [Theory]
    [InlineData("nodes=16&fanout=3", "3")]
    [InlineData("nodes=128&fanout=3", "3")]
    [InlineData("nodes=2&fanout=5", "1")]
    public void The_load_of_a_node_does_not_grow_with_the_group(string query, string contacts) =>
        Assert.Equal(contacts, Ran.Fact(Id, query, "contacts"));

    [Fact]
    public void A_run_that_misses_the_deadline_is_shown_where_many_do()
    {
        var events = Ran.Scenario(Id, "").Trace.Events;

        Assert.Equal(["N1"], Outline.Stated(events[0].Text));
        Assert.Equal(TraceEventKind.Violation, events[^1].Kind);
        Assert.Equal(["8", "15", "16", "N2"], Outline.Stated(events[^1].Text));
    }

    [Theory]
    [InlineData("", 16)]
    [InlineData("nodes=5&deadline=1", 5)]
    [InlineData("nodes=128", 16)]
    [InlineData("nodes=128&exchange=push-pull", 16)]
    public void A_node_that_never_hears_is_on_the_stage(string query, int lanes)
    {
        var run = Ran.Scenario(Id, query);
        var ignorant = run.Trace.StateAfter(run.Trace.Events.Length - 1).Count(state => state.IsEmpty);

        Assert.Equal(lanes, run.Trace.Lanes.Length);
        Assert.Equal(run.Holds(), ignorant == 0);
        Assert.Equal(
            lanes < 16 || query.Length == 0 ? 0 : 1,
            run.Trace.Events.Count(other => Outline.Stated(other.Text).ToArray() is [.., "16", "128"]));
        Ran.Check(run);
    }

    [Fact]
    public void Contacts_that_bring_no_news_are_counted()
    {
        // In round 7, all 13 informed nodes contact a node that's already informed.
        var told = Ran.Lines(Id, "");

        Assert.Equal("N1 local: 1 2 16 0 1", told[3]);
        Assert.Equal("N1 local: 7 13 16 13 13", told[31]);
    }

    [Fact]
    public void The_verdict_gives_its_reason_in_numbers()
    {
        // The formula tests check the probability and the rounds against sampling and worked examples.
        Assert.Matches(
            @"^After 8 rounds, all nodes know with probability 82\.[0-9]+%; 99% takes [0-9]+ rounds, and the mean is "
            + @"7\.41\.$",
            Ran.Scenario(Id, "").Verdicts[0].Reason);
    }
}
