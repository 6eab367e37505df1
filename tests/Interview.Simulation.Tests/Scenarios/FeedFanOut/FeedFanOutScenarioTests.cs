using System.Globalization;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.FeedFanOut;

public sealed class FeedFanOutScenarioTests
{
    private const string Id = "feed-fan-out";

    [Theory]
    [InlineData("", "300000", "0", "300000", "10000000", "1000000", false)]
    [InlineData("delivery=pull", "0", "984375", "984375", "0", "1000000", false)]
    [InlineData("delivery=hybrid", "200000", "46875", "246875", "100000", "1000000", true)]
    [InlineData("delivery=hybrid&threshold=10000", "100000", "234375", "334375", "1000", "1000000", false)]
    [InlineData("delivery=hybrid&threshold=100000", "150000", "109375", "259375", "10000", "1000000", false)]
    [InlineData("delivery=hybrid&threshold=10000000", "250000", "15625", "265625", "1000000", "1000000", false)]
    [InlineData("delivery=hybrid&visits=4", "200000", "37500", "237500", "100000", "1000000", true)]
    [InlineData("delivery=hybrid&visits=10", "200000", "93750", "293750", "100000", "10000000", false)]
    [InlineData("visits=16", "300000", "0", "300000", "10000000", "push everything", false)]
    [InlineData("delivery=pull&visits=1", "0", "196875", "196875", "0", "10000", true)]
    [InlineData("growth=1", "98437.5", "0", "98437.5", "10000000", "push everything", true)]
    [InlineData("growth=1&delivery=hybrid", "93750", "46875", "140625", "100000", "push everything", true)]
    public void The_store_does_an_insert_for_each_copy_and_a_lookup_for_each_account_looked_up(
        string query, string inserts, string lookups, string operations, string largest, string cheapest, bool holds)
    {
        var run = Ran.Scenario(Id, query);

        Assert.Equal(
            [inserts, lookups, operations, largest, cheapest],
            run.Facts.Select(fact => fact.Value.Text));
        Assert.Equal(holds, Assert.Single(run.Verdicts).Holds);
        Ran.Check(run);
    }

    /// <summary>Tries every threshold, instead of comparing posts with visits.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("visits=1")]
    [InlineData("visits=10")]
    [InlineData("visits=16")]
    [InlineData("growth=3&visits=20")]
    [InlineData("growth=1.5&visits=2")]
    public void No_threshold_takes_fewer_operations_than_the_cheapest_one(string query)
    {
        var cheapest = Ran.Fact(Id, query, "cheapest-threshold");
        var best = cheapest == "push everything" ? "100000000" : cheapest;

        var least = Enumerable.Range(2, 7).Min(zeros => Operations(query, $"1{new string('0', zeros)}"));

        Assert.Equal(least, Operations(query, best));
    }

    [Fact]
    public void The_run_adds_up_the_work_of_each_size_and_breaks_at_the_end()
    {
        var events = Ran.Scenario(Id).Trace.Events;

        Assert.Equal(13, events.Length);
        Assert.Equal(TraceEventKind.Violation, events[^1].Kind);
        Assert.Equal(["300,000", "250,000"], Outline.Stated(events[^1].Text));
    }

    private static double Operations(string query, string threshold)
    {
        var text = Ran.Fact(Id, $"{query}&delivery=hybrid&threshold={threshold}", "operations");
        return double.Parse(text, CultureInfo.InvariantCulture);
    }
}
