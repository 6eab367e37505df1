using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.ClusterSize;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.ClusterSize;

public sealed class ClusterSizeScenarioTests
{
    [Theory]
    [InlineData(1, "1", "0")]
    [InlineData(2, "2", "0")]
    [InlineData(3, "2", "1")]
    [InlineData(4, "3", "1")]
    [InlineData(5, "3", "2")]
    [InlineData(6, "4", "2")]
    [InlineData(7, "4", "3")]
    [InlineData(8, "5", "3")]
    [InlineData(9, "5", "4")]
    public void Majority_and_crashes_survived_depend_on_the_size(int nodes, string majority, string tolerance)
    {
        var run = Run($"n={nodes}");

        Assert.Equal(majority, run.Find("majority")!.Value.Text);
        Assert.Equal(tolerance, run.Find("tolerance")!.Value.Text);
    }

    [Theory]
    [InlineData("n=3", "0.999702")]
    [InlineData("n=4", "0.999408")]
    [InlineData("n=5", "0.99999015")]
    [InlineData("n=6", "0.99998045")]
    [InlineData("n=3&p=90", "0.972")]
    [InlineData("n=4&p=90", "0.9477")]
    [InlineData("n=5&p=90", "0.99144")]
    [InlineData("n=4&last=non-voter", "0.999702")]
    [InlineData("n=7&p=95", "0.999806")]
    [InlineData("n=8&p=90", "0.994976")]
    [InlineData("n=2&p=99", "0.9801")]
    [InlineData("n=1&p=90", "0.9")]
    public void Availability_is_the_upper_tail_of_the_binomial_distribution(string query, string chance)
    {
        var fact = Run(query).Find("availability")!;

        Assert.True(fact.Value.IsMatchedBy(chance), fact.Value.Text);
        var likely = fact.Sampled!.Likely;
        Assert.InRange(((DecimalValue)fact.Value).Number, likely.Low - .005, likely.High + .005);
    }

    [Fact]
    public void The_last_voter_helps_exactly_where_it_makes_the_size_odd()
    {
        for (var nodes = 1; nodes <= 9; nodes++)
        {
            Assert.Equal(
                nodes % 2 == 1 ? "yes" : "no", Run($"n={nodes}&p=99.9").Find("last-voter-helps")!.Value.Text);
        }
    }

    [Theory]
    [InlineData("n=4", "1", "3", "4")]
    [InlineData("n=7", "2", "5", "10")]
    [InlineData("n=3", "0", "2", "4")]
    [InlineData("n=5", "1", "4", "7")]
    public void Liars_cost_more_nodes_than_crashes(string query, string liars, string quorum, string nodes)
    {
        var run = Run(query);

        Assert.Equal(liars, run.Find("byzantine-tolerance")!.Value.Text);
        Assert.Equal(quorum, run.Find("byzantine-quorum")!.Value.Text);
        Assert.Equal(nodes, run.Find("byzantine-nodes")!.Value.Text);
    }

    [Fact]
    public void The_verdicts_give_their_numbers() =>
        Assert.Equal(
            [
                "2 of 4 voters are up, fewer than the majority of 3.",
                "With nodes that are up 99% of the time, 4 voters have an availability of 99.94%, not more than the "
                + "99.97% of 3.",
                "The nodes that are up can all reach each other.",
            ],
            Run("").Verdicts.Select(verdict => verdict.Reason));

    [Fact]
    public void A_run_shows_a_violation_when_a_write_finds_no_majority()
    {
        for (var nodes = 1; nodes <= 9; nodes++)
        {
            for (var down = 0; down <= nodes; down++)
            {
                foreach (var last in (string[])["voter", "non-voter"])
                {
                    var run = Run($"n={nodes}&down={down}&last={last}");
                    var events = run.Trace.Events;

                    var result = events.First(
                        other => other is { Lane: 0, Kind: TraceEventKind.Local or TraceEventKind.Violation });
                    Assert.Equal(run.Verdicts[0].Holds, result.Kind == TraceEventKind.Local);
                    Assert.DoesNotContain(
                        events.TakeWhile(other => other != result), other => other.Kind == TraceEventKind.Violation);
                    Assert.Equal(
                        run.Verdicts.Count(verdict => !verdict.Holds),
                        events.Count(other => other.Kind == TraceEventKind.Violation));
                    Assert.Equal(down, events.Count(other => other.Kind == TraceEventKind.Crash));
                    Assert.InRange(events.Length, 1, 60);
                }
            }
        }
    }

    [Theory]
    [InlineData("last=non-voter&down=1", true)]
    [InlineData("last=non-voter&down=4", false)]
    public void A_node_without_a_vote_gets_the_write_if_it_is_up(string query, bool stores) => Assert.Equal(
        stores, Run(query).Lines().Any(line => line.StartsWith("N4 receive", StringComparison.Ordinal)));

    private static ScenarioRun Run(string query)
    {
        var reading = Settings.Read(new ClusterSizeScenario(), query);
        Assert.Empty(reading.Notices);
        return new ClusterSizeScenario().Run(reading.Settings, 1);
    }
}
