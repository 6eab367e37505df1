using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.TwoPhaseCommit;

namespace Interview.Simulation.Tests.Scenarios.TwoPhaseCommit;

/// <summary>The table is that of Bernstein, Hadzilacos and Goodman 1987, sections 7.4 and 7.5, by hand.</summary>
public sealed class TwoPhaseCommitScenarioTests
{
    private static readonly TwoPhaseCommitScenario Scenario = new();

    [Theory]
    [InlineData("p0", 0, "abort")]
    [InlineData("p1", 1, "abort")]
    [InlineData("p2", 2, "abort")]
    [InlineData("p3", 2, "commit")]
    [InlineData("p4", 1, "commit")]
    [InlineData("p5", 0, "commit")]
    [InlineData("none", 0, "commit")]
    public void Two_participants_are_in_doubt_and_decide_as_the_log_says(string crash, int inDoubt, string outcome)
    {
        Assert.Equal($"{inDoubt}", Fact($"crash={crash}", "in-doubt"));
        Assert.Equal(outcome, Fact($"crash={crash}", "outcome"));
    }

    [Theory]
    [InlineData(3), InlineData(4), InlineData(5)]
    public void With_n_participants_all_are_in_doubt_once_all_have_voted_and_all_but_one_once_one_is_told(int n)
    {
        int[] alone = [0, 1, n, n, n - 1, 0];
        int[] together = [0, 0, n, n, 0, 0];
        for (var point = 0; point <= 5; point++)
        {
            Assert.Equal($"{alone[point]}", Fact($"n={n}&crash=p{point}", "in-doubt"));
            Assert.Equal($"{together[point]}", Fact($"n={n}&crash=p{point}&peers=on", "in-doubt"));
            Assert.Equal("0", Fact($"n={n}&crash=p{point}&replicated=on", "in-doubt"));
            Assert.Equal(point < 3 ? "abort" : "commit", Fact($"n={n}&crash=p{point}&replicated=on", "outcome"));
            Assert.Equal(point < 3 ? "abort" : "commit", Fact($"n={n}&crash=p{point}&peers=on", "outcome"));
        }
    }

    /// <summary>
    /// Participants commit if they know that all voted yes, and otherwise abort. At p2, only the coordinator knows, and
    /// it keeps notifying the participants that it can reach.
    /// </summary>
    [Theory]
    [InlineData("p0", "abort", "abort")]
    [InlineData("p1", "abort", "abort")]
    [InlineData("p2", "abort", "some commit and some abort")]
    [InlineData("p3", "commit", "commit")]
    [InlineData("p4", "commit", "commit")]
    [InlineData("p5", "commit", "commit")]
    [InlineData("none", "commit", "commit")]
    public void Three_phases_let_the_participants_decide_alone_and_a_cut_network_splits_them(
        string crash, string outcome, string cut)
    {
        for (var n = 2; n <= 5; n++)
        {
            Assert.Equal(outcome, Fact($"n={n}&crash={crash}", "three-phase"));
            Assert.Equal(cut, Fact($"n={n}&crash={crash}", "three-phase-cut"));
        }
    }

    [Fact]
    public void A_replicated_coordinator_leaves_nobody_in_doubt_for_longer_than_the_failover_takes()
    {
        Assert.Equal("5000", Fact("crash=p3", "blocked"));
        Assert.Matches("^[0-9]{3}$", Fact("crash=p3&replicated=on", "blocked"));
        Assert.Matches("^1[0-9]{3}$", Fact("crash=p2&replicated=on", "blocked"));
    }

    [Fact]
    public void A_search_of_all_runs_finds_no_mixed_outcome_and_the_state_in_which_all_wait()
    {
        var model = Scenario.Model(Settings.Read(Scenario, "").Settings);

        Assert.Equal(Outcome.Holds, Search("atomic").Outcome);
        Assert.Equal(Outcome.Violated, Search("nobody-waits").Outcome);

        Finding Search(string property) =>
            model.Search(property, new ExploreOptions(), TestContext.Current.CancellationToken);
    }

    [Fact]
    public void All_runs_are_counted_and_some_are_wrong_exactly_where_a_search_finds_one()
    {
        foreach (var crash in new[] { "p0", "p1", "p2", "p3", "p4", "p5", "none" })
        {
            foreach (var others in new[] { "", "&peers=on", "&replicated=on" })
            {
                var model = Scenario.Model(Settings.Read(Scenario, $"n=2&crash={crash}{others}").Settings);
                foreach (var name in model.Properties.Select(property => property.Name))
                {
                    var found = model.Search(name, new ExploreOptions(), TestContext.Current.CancellationToken);
                    var counted = model.Count(name, 60_000, TestContext.Current.CancellationToken);

                    Assert.Equal(CountEnd.Complete, counted.End);
                    Assert.Equal(found.Outcome == Outcome.Violated, counted.Totals!.Wrong > 0);
                }
            }
        }
    }

    [Fact]
    public void Every_setting_gives_a_short_run_that_breaks_something_exactly_when_a_verdict_says_so()
    {
        foreach (var crash in new[] { "p0", "p1", "p2", "p3", "p4", "p5", "none" })
        {
            foreach (var others in new[] { "", "&peers=on", "&replicated=on", "&peers=on&replicated=on" })
            {
                Ran.Check(Ran.Scenario(Scenario, $"n=2&crash={crash}{others}"));
                Ran.Check(Ran.Scenario(Scenario, $"n=5&crash={crash}{others}"));
            }
        }
    }

    [Fact]
    public void The_run_shows_the_question_that_nobody_answers()
    {
        var lines = Ran.Lines("two-phase-commit", "");

        Assert.Contains("C drop from P1", lines);
        Assert.Contains(
            "P1 violation: P2", lines);
        Assert.Equal("P2 receive from C: \"commit\" {phase = committed, locks = free}", lines[^1]);
    }

    [Theory]
    [InlineData("peers=on", "P2", "in doubt", "P1")]
    [InlineData("peers=on&crash=p4", "P1", "commit", "P2")]
    [InlineData("peers=on&crash=p1", "P2", "abort", "P1")]
    public void A_participant_answers_the_question_of_another(string query, string from, string says, string to)
    {
        var trace = Ran.Scenario("two-phase-commit", query).Trace;

        Assert.Contains(trace.Events, other => other.Name == $"sends to {to}" && trace.Lanes[other.Lane].Id == from
            && other.Text.Contains(says, StringComparison.Ordinal));
    }

    /// <summary>
    /// A participant is in doubt at p1 to p4, and the decision is to commit from p3 on. A peer knows better at p1 and
    /// p4. So a guess is wrong wherever it's made and differs from the decision.
    /// </summary>
    [Theory]
    [InlineData("on-timeout=abort", "p3 p4")]
    [InlineData("on-timeout=commit", "p1 p2")]
    [InlineData("on-timeout=abort&peers=on", "p3")]
    [InlineData("on-timeout=commit&peers=on", "p2")]
    public void Deciding_alone_after_a_yes_never_blocks_but_can_contradict_the_log(string rule, string wrongAt)
    {
        foreach (var crash in (string[])["p0", "p1", "p2", "p3", "p4", "p5", "none"])
        {
            foreach (var others in (string[])["n=2", "n=3", "replicated=on"])
            {
                var query = $"{rule}&crash={crash}&{others}";
                var run = Ran.Scenario(Scenario, query);
                var found = Scenario.Model(Settings.Read(Scenario, query).Settings)
                    .Search("atomic", new ExploreOptions(), TestContext.Current.CancellationToken);

                var isRight = !wrongAt.Contains(crash, StringComparison.Ordinal);
                Assert.Equal((query, isRight), (query, run.Verdict("atomic").Holds));
                Assert.Equal((query, isRight), (query, found.Outcome == Outcome.Holds));
                Assert.True(run.Verdict("nobody-waits").Holds, query);
                Ran.Check(run);
            }
        }
    }

    private static string Fact(string query, string name) => Ran.Fact("two-phase-commit", query, name);
}
