using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.LostUpdate;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.LostUpdate;

public sealed class LostUpdateScenarioTests
{
    private static readonly LostUpdateScenario Scenario = new();

    [Theory]
    [InlineData("", "schedules", "6")]
    [InlineData("", "right", "2")]
    [InlineData("", "wrong", "4")]
    [InlineData("", "mean", "4/3")]
    [InlineData("", "final-1", "4")]
    [InlineData("", "final-2", "2")]
    [InlineData("", "right-share", "1/3")]
    [InlineData("", "most-lost", "1")]
    [InlineData("", "decided-after", "2")]
    [InlineData("clients=3", "schedules", "90")]
    [InlineData("clients=3", "right", "6")]
    [InlineData("clients=3", "mean", "23/15")]
    [InlineData("clients=3", "final-1", "48")]
    [InlineData("clients=3", "final-2", "36")]
    [InlineData("clients=3", "final-3", "6")]
    [InlineData("clients=4", "schedules", "2520")]
    [InlineData("clients=4", "mean", "176/105")]
    [InlineData("clients=4", "final-1", "1152")]
    [InlineData("clients=4", "final-2", "1056")]
    [InlineData("clients=4", "final-3", "288")]
    [InlineData("clients=4", "final-4", "24")]
    [InlineData("clients=4", "most-lost", "3")]
    [InlineData("steps=3", "schedules", "20")]
    [InlineData("steps=3", "wrong", "18")]
    [InlineData("clients=3&steps=3", "schedules", "1680")]
    [InlineData("clients=3&steps=3", "right", "6")]
    [InlineData("clients=3&steps=3", "final-1", "1404")]
    [InlineData("clients=3&steps=3", "final-2", "270")]
    [InlineData("clients=4&steps=3", "schedules", "369600")]
    [InlineData("clients=4&steps=3", "right", "24")]
    [InlineData("style=postgresql-repeatable-read", "final-1", "4")]
    [InlineData("style=postgresql-repeatable-read", "final-2", "2")]
    [InlineData("style=postgresql-repeatable-read", "refused", "4")]
    [InlineData("style=postgresql-repeatable-read&clients=3", "final-1", "36")]
    [InlineData("style=postgresql-repeatable-read&clients=3", "final-2", "48")]
    [InlineData("style=postgresql-repeatable-read&clients=3", "final-3", "6")]
    [InlineData("style=postgresql-repeatable-read&clients=4", "final-1", "576")]
    [InlineData("style=postgresql-repeatable-read&clients=4", "final-2", "1488")]
    [InlineData("style=postgresql-repeatable-read&clients=4", "final-3", "432")]
    [InlineData("style=postgresql-repeatable-read&clients=4", "final-4", "24")]
    [InlineData("style=postgresql-repeatable-read&clients=3&steps=3", "final-1", "1296")]
    [InlineData("style=postgresql-repeatable-read&clients=3&steps=3", "final-2", "378")]
    [InlineData("style=mysql-repeatable-read&clients=3", "final-1", "48")]
    [InlineData("style=mysql-repeatable-read&clients=3", "right", "6")]
    public void The_facts_are_the_published_ones(string query, string fact, string value) =>
        Assert.Equal(value, Ran.Scenario(Scenario, query).Find(fact)!.Value.Text);

    [Theory]
    [InlineData("atomic-increment")]
    [InlineData("compare-and-set")]
    [InlineData("row-lock")]
    [InlineData("postgresql-repeatable-read")]
    public void A_fix_makes_all_schedules_right_for_every_size(string style)
    {
        foreach (var clients in (int[])[2, 3, 4])
        {
            foreach (var steps in (int[])[2, 3])
            {
                var run = Ran.Scenario(Scenario, $"clients={clients}&steps={steps}&style={style}");

                Assert.Equal(run.Find("schedules")!.Value, run.Find("right")!.Value);
                Assert.True(run.Verdicts.Single().Holds);
            }
        }
    }

    [Fact]
    public void The_run_shown_first_is_the_one_that_goes_wrong_soonest() =>
        Assert.Equal(
            [
                "A send",
                "store receive from A: 0",
                "store send",
                "A receive from store: 0 {v = 0}",
                "B send",
                "store receive from B: 0",
                "store send: B",
                "B receive from store: 0 {v = 0}",
                "A send: 1",
                "store receive from A: 1 {x = 1, acknowledged = 1}",
                "store send",
                "A receive from store",
                "B send: 1",
                "store receive from B: 1 {acknowledged = 2}",
                "store send: B",
                "B receive from store",
                "store violation: 2 1 1",
            ],
            Ran.Scenario(Scenario, "").Lines());

    [Fact]
    public void The_view_of_all_schedules_draws_wrong_ones_by_the_seed()
    {
        var traces = Enumerable.Range(0, 40)
            .Select(seed => Ran.Scenario(Scenario, "view=all-schedules", (ulong)seed))
            .ToArray();

        Assert.All(traces, run => Assert.Equal(TraceEventKind.Violation, run.Trace.Events[^1].Kind));
        Assert.Equal(4, traces.Select(run => run.Trace.Digest).Distinct().Count());
    }

    [Theory]
    [InlineData("", "4 of 6 interleavings lose an acknowledged increment; the first of them is ABAB.")]
    [InlineData("style=row-lock", "All 6 interleavings end with the value that was acknowledged.")]
    public void The_verdict_gives_its_numbers(string query, string reason) =>
        Assert.Equal(reason, Ran.Scenario(Scenario, query).Verdicts.Single().Reason);
}
