using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.MonotonicReads;

public sealed class MonotonicReadsScenarioTests
{
    /// <summary>By hand: read i at second 10 + i * s shows that second less the lag of its replica.</summary>
    [Theory]
    [InlineData("", "10, 6, 12, 8, 14, 10, 16, 12, 18, 14", "5")]
    [InlineData("lag-b=2", "10, 9, 12, 11, 14, 13, 16, 15, 18, 17", "5")]
    [InlineData("lag-b=1", "10, 10, 12, 12, 14, 14, 16, 16, 18, 18", "0")]
    [InlineData("lag-a=5&lag-b=0", "5, 11, 7, 13, 9, 15, 11, 17, 13, 19", "4")]
    [InlineData("every=5", "10, 10, 20, 20, 30, 30, 40, 40, 50, 50", "0")]
    [InlineData("every=4", "10, 9, 18, 17, 26, 25, 34, 33, 42, 41", "5")]
    [InlineData("routing=sticky", "10, 11, 12, 13, 14, 15, 16, 17, 18, 19", "0")]
    [InlineData("routing=sticky-failover", "10, 11, 12, 13, 14, 15, 11, 12, 13, 14", "1")]
    [InlineData("routing=sticky-failover&lag-a=5&lag-b=0", "5, 6, 7, 8, 9, 10, 16, 17, 18, 19", "0")]
    [InlineData("routing=max-position", "10, 11, 12, 13, 14, 15, 16, 17, 18, 19", "0")]
    [InlineData("routing=max-position&lag-a=5&lag-b=0", "5, 11, 12, 13, 14, 15, 16, 17, 18, 19", "0")]
    public void Reads_go_back_when_they_move_to_a_replica_that_is_further_behind(
        string query, string values, string drops)
    {
        var run = Run(query);

        Assert.Equal(values, run.Find("values")!.Value.Text);
        Assert.Equal(drops, run.Find("drops")!.Value.Text);
        Assert.Equal(drops == "0", run.Verdicts.Single().Holds);
        Assert.Equal(drops == "0" ? "no" : "yes", run.Find("can-go-back")!.Value.Text);
    }

    /// <summary>One of the four routings of two consecutive reads goes backward, so nine pairs average 9/4.</summary>
    [Theory]
    [InlineData("routing=random", "1/4", "9/4")]
    [InlineData("routing=random&lag-b=2", "1/4", "9/4")]
    [InlineData("routing=random&lag-b=1", "0", "0")]
    [InlineData("routing=random&lag-a=7&lag-b=0&every=6", "1/4", "9/4")]
    public void At_random_a_quarter_of_the_pairs_goes_back(string query, string chance, string drops)
    {
        var run = Run(query);
        var pair = run.Find("pair-drop")!;

        Assert.Equal(chance, pair.Value.Text);
        Assert.Equal(drops, run.Find("drops")!.Value.Text);
        Assert.InRange(pair.Sampled!.Share - ((FractionValue)pair.Value).Number.ToDouble(), -.02, .02);
    }

    [Fact]
    public void The_verdict_names_the_first_read_that_goes_back()
    {
        Assert.Equal(
            "Read 2 shows 6 after read 1 showed 10; in all, 5 of 10 reads are behind an earlier one.",
            Run("").Verdicts.Single().Reason);
        Assert.Equal("5", Run("routing=max-position").Find("passed-on")!.Value.Text);
        Assert.Equal("4", Run("routing=max-position&lag-a=5&lag-b=0").Find("passed-on")!.Value.Text);
    }

    [Fact]
    public void A_run_goes_back_whenever_its_settings_allow_it()
    {
        foreach (var query in EverySetting())
        {
            for (var seed = 0UL; seed < 5; seed++)
            {
                var run = Run(query, seed);

                Assert.InRange(run.Trace.Events.Length, 40, 60);
                Assert.Equal(
                    run.Verdicts.Single().Holds,
                    run.Trace.Events.All(happened => happened.Kind != TraceEventKind.Violation));
                Assert.Equal(run.Find("drops")!.Value.Text == "0", run.Verdicts.Single().Holds);
            }
        }
    }

    private static IEnumerable<string> EverySetting() =>
        from routing in (string[])["alternate", "random", "sticky", "sticky-failover", "max-position"]
        from first in (int[])[0, 5, 10]
        from second in (int[])[0, 1, 6, 10]
        from every in (int[])[1, 5, 10]
        select $"routing={routing}&lag-a={first}&lag-b={second}&every={every}";

    private static ScenarioRun Run(string query, ulong seed = 1) =>
        Ran.Scenario("monotonic-reads", query, seed);
}
