using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Saga;

namespace Interview.Simulation.Tests.Scenarios.Saga;

/// <summary>T1..Tj Cj..C1 (Garcia-Molina and Salem 1987): k-1 steps and k-1 compensations, by hand.</summary>
public sealed class SagaScenarioTests
{
    private static readonly SagaScenario Scenario = new();

    [Theory]
    [InlineData(6, 3, 4)]
    [InlineData(5, 4, 6)]
    [InlineData(6, 1, 0)]
    [InlineData(8, 8, 14)]
    [InlineData(2, 2, 2)]
    [InlineData(5, 0, 5)]
    public void A_saga_of_n_steps_whose_step_k_fails_commits_twice_k_minus_1_transactions(int n, int k, int committed)
    {
        Assert.Equal($"{committed}", Fact($"n={n}&k={k}", "committed"));
        Assert.Equal(k == 0 ? "all done" : "all compensated", Fact($"n={n}&k={k}&q=0", "outcome"));
    }

    [Theory]
    [InlineData("0.5", "2", "4")]
    [InlineData("0", "1", "2")]
    [InlineData("0.2", "1.25", "2.5")]
    [InlineData("0.9", "10", "20")]
    public void A_compensation_takes_1_over_1_minus_q_attempts_on_average(string q, string mean, string total)
    {
        Ran.Says(mean, "saga", $"q={q}", "mean-attempts");
        Ran.Says(total, "saga", $"q={q}", "total-attempts");
    }

    [Fact]
    public void Without_retries_a_compensation_that_fails_once_leaves_the_saga_half_compensated()
    {
        Assert.Equal("half compensated", Fact("retry=off", "outcome"));
        Assert.Equal("all compensated", Fact("", "outcome"));
        Ran.Says("1/4", "saga", "retry=off", "clean-chance");
        Ran.Says("1", "saga", "", "clean-chance");
        Assert.InRange(Ran.Scenario("saga", "retry=off").Find("clean-chance")!.Sampled!.Share, .22, .28);
    }

    [Theory]
    [InlineData("", "yes")]
    [InlineData("pending=on", "no")]
    [InlineData("reader=off", "no")]
    [InlineData("k=1", "no")]
    [InlineData("k=0", "no")]
    [InlineData("n=2&k=2", "yes")]
    public void A_reader_acts_on_what_is_undone_unless_it_can_see_that_it_is_pending(string query, string misled) =>
        Assert.Equal(misled, Fact(query, "dirty-read"));

    [Fact]
    public void A_search_of_all_runs_agrees_with_the_verdicts()
    {
        Assert.Equal((Outcome.Holds, Outcome.Violated), Searched("n=3&k=3"));
        Assert.Equal((Outcome.Holds, Outcome.Holds), Searched("n=3&k=3&pending=on"));
        Assert.Equal((Outcome.Violated, Outcome.Holds), Searched("n=3&k=3&pending=on&retry=off"));
        Assert.Equal((Outcome.Holds, Outcome.Holds), Searched("n=3&k=0&pending=on"));
    }

    [Fact]
    public void Every_setting_gives_a_short_run_that_breaks_something_exactly_when_a_verdict_says_so()
    {
        string[] all = ["", "&retry=off", "&pending=on", "&reader=off", "&retry=off&pending=on", "&q=0"];
        foreach (var switches in all)
        {
            for (var k = 0; k <= 8; k++)
            {
                Ran.Check(Ran.Scenario(Scenario, $"n=8&k={k}{switches}"));
                Ran.Check(Ran.Scenario(Scenario, $"n={Math.Max(k, 5)}&k={k}{switches}"));
            }
        }
    }

    [Fact]
    public void The_run_shows_the_failed_attempt_and_the_misled_reader()
    {
        var run = Ran.Scenario("saga", "");
        var lines = run.Lines();

        Assert.Contains(run.Trace.Events, other => run.Trace.Line(other) == "O receive from T2: 2"
            && other.Text.Contains("failed", StringComparison.Ordinal));
        Assert.Contains("R receive from T1: \"done\" {acted = yes}", lines);
        Assert.Equal("R violation: 1", lines[^1]);
    }

    /// <summary>Richardson 2018, section 4.3: no step after the pivot may fail for good.</summary>
    [Theory]
    [InlineData(1), InlineData(2), InlineData(3), InlineData(4)]
    public void A_failed_saga_ends_cleanly_only_if_its_irreversible_step_has_not_committed(int pivot)
    {
        for (var k = 1; k <= 4; k++)
        {
            var query = $"n=4&k={k}&pivot={pivot}&reader=off";
            var isClean = k <= pivot;

            Assert.Equal(isClean ? "all compensated" : "half compensated", Fact(query, "outcome"));
            Assert.Equal($"{(isClean ? k - 1 : k - 1 - pivot)}", Fact(query, "compensations"));
            Assert.Equal(isClean ? Outcome.Holds : Outcome.Violated, Searched(query).Ends);
            Ran.Says(isClean ? "1" : "0", "saga", query, "clean-chance");
            Ran.Check(Ran.Scenario(Scenario, query));
        }
    }

    private static string Fact(string query, string name) => Ran.Fact("saga", query, name);

    private static (Outcome Ends, Outcome IsIsolated) Searched(string query)
    {
        var model = Scenario.Model(Settings.Read(Scenario, query).Settings);
        var found = model.Properties.Select(property =>
            model.Search(property.Name, new ExploreOptions(), TestContext.Current.CancellationToken).Outcome).ToArray();
        return (found[0], found[1]);
    }
}
