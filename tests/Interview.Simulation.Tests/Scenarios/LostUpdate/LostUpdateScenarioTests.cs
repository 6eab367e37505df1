using Interview.Simulation.Races;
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
    [InlineData("", "lowest", "1")]
    [InlineData("", "highest", "2")]
    [InlineData("", "most-lost", "1")]
    [InlineData("", "most-aborted", "0")]
    [InlineData("clients=3", "schedules", "90")]
    [InlineData("clients=3", "right", "6")]
    [InlineData("clients=3", "lowest", "1")]
    [InlineData("clients=4", "schedules", "2520")]
    [InlineData("clients=4", "most-lost", "3")]
    [InlineData("steps=3", "schedules", "20")]
    [InlineData("steps=3", "wrong", "18")]
    [InlineData("clients=3&steps=3", "schedules", "1680")]
    [InlineData("clients=3&steps=3", "right", "6")]
    [InlineData("clients=4&steps=3", "schedules", "369600")]
    [InlineData("clients=4&steps=3", "right", "24")]
    [InlineData("style=compare-and-set&clients=3", "lowest", "3")]
    [InlineData("style=postgresql-repeatable-read&clients=3", "lowest", "1")]
    [InlineData("style=postgresql-repeatable-read&clients=3", "most-aborted", "2")]
    [InlineData("style=mysql-repeatable-read&clients=3", "most-lost", "2")]
    [InlineData("style=mysql-repeatable-read&clients=3", "right", "6")]
    [InlineData("style=atomic-increment&isolation=read-committed", "most-aborted", "0")]
    [InlineData("style=atomic-increment&isolation=repeatable-read", "most-aborted", "1")]
    [InlineData("style=atomic-increment&isolation=repeatable-read", "refused", "2")]
    [InlineData("style=atomic-increment&isolation=repeatable-read", "schedules", "4")]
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

    [Theory]
    [InlineData("", "ABAB")]
    [InlineData("clients=3", "ABCABC")]
    public void The_run_shown_first_loses_the_most(string query, string order) => Assert.Equal(
        order.Select(client => client - 'A'), ((RaceWitnesses)Ran.Scenario(Scenario, query).Result!).Example);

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
    [InlineData("", "In 4 of 6 orders, an acknowledged increment is lost.")]
    [InlineData("style=row-lock", "It holds in every order.")]
    public void The_verdict_gives_its_numbers(string query, string reason) =>
        Assert.Equal(reason, Ran.Scenario(Scenario, query).Verdicts.Single().Reason);

    /// <summary>A row lock lasts until the commit, so only a transaction holds one between two statements.</summary>
    [Theory]
    [InlineData("style=read-then-write", false)]
    [InlineData("style=atomic-increment", false)]
    [InlineData("style=compare-and-set", false)]
    [InlineData("style=row-lock", true)]
    [InlineData("style=atomic-increment&isolation=read-committed", true)]
    [InlineData("style=compare-and-set&isolation=read-committed", true)]
    public void A_client_that_stalls_with_a_lock_blocks_all_the_others(string query, bool holdsLock)
    {
        foreach (var clients in (int[])[2, 3])
        {
            var run = Ran.Scenario(Scenario, $"clients={clients}&{query}");

            Assert.Equal($"{(holdsLock ? clients - 1 : 0)}", run.Fact("blocked"));
        }
    }
}
