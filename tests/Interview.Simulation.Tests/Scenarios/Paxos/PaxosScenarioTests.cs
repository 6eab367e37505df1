using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Paxos;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.Paxos;

public sealed class PaxosScenarioTests
{
    private static readonly string[] Sets =
        ["ab", "ac", "bc", "abc", "abd", "abe", "acd", "ace", "ade", "bcd", "bce", "bde", "cde"];

    [Theory]
    [InlineData(0, "ab", "any value"), InlineData(0, "ac", "any value"), InlineData(0, "bc", "any value")]
    [InlineData(1, "ab", "X"), InlineData(1, "ac", "X"), InlineData(1, "bc", "any value")]
    [InlineData(2, "ab", "X"), InlineData(2, "ac", "X"), InlineData(2, "bc", "X")]
    public void With_three_acceptors_a_promise_that_tells_of_X_decides_what_may_be_proposed(
        int accepted, string majority, string value) =>
        Assert.Equal(value, Text($"accepted={accepted}&majority={majority}", "may-propose"));

    [Theory]
    [InlineData(3, 0, 3, 0, 3)]
    [InlineData(3, 1, 3, 2, 1)]
    [InlineData(3, 2, 3, 3, 0)]
    [InlineData(5, 1, 10, 6, 4)]
    [InlineData(5, 2, 10, 9, 1)]
    [InlineData(5, 3, 10, 10, 0)]
    [InlineData(4, 1, 4, 3, 1)]
    public void Of_all_majorities_so_many_must_propose_X(int acceptors, int accepted, int all, int must, int free)
    {
        var run = Run($"acceptors={acceptors}&accepted={accepted}");

        Assert.Equal(new WholeValue(all), run.Find("majorities")!.Value);
        Assert.Equal(new WholeValue(must), run.Find("must-adopt")!.Value);
        Assert.Equal(new WholeValue(free), run.Find("free")!.Value);
    }

    [Theory]
    [InlineData(3, "ade", "nothing yet")]
    [InlineData(3, "abd", "X")]
    [InlineData(5, "ab", "nothing yet")]
    [InlineData(5, "cde", "any value")]
    public void Only_acceptors_that_exist_promise_and_only_a_majority_lets_propose(
        int acceptors, string majority, string value) =>
        Assert.Equal(value, Text($"acceptors={acceptors}&accepted=1&majority={majority}", "may-propose"));

    [Fact]
    public void One_by_one_the_majorities_give_the_counts()
    {
        foreach (var (acceptors, accepted) in Everyone().Where(item => item.Acceptors is 3 or 5))
        {
            var words = Sets.Where(set => set.Length == (acceptors / 2) + 1 && set[^1] - 'a' < acceptors)
                .Select(set => Text($"acceptors={acceptors}&accepted={accepted}&majority={set}", "may-propose"))
                .ToArray();

            var run = Run($"acceptors={acceptors}&accepted={accepted}");
            Assert.Equal(new WholeValue(words.Count(word => word == "X")), run.Find("must-adopt")!.Value);
            Assert.Equal(new WholeValue(words.Count(word => word == "any value")), run.Find("free")!.Value);
        }
    }

    [Theory]
    [InlineData("on"), InlineData("off")]
    public void A_search_through_all_orders_of_messages_finds_two_values_exactly_where_the_counting_says(string adopt)
    {
        foreach (var accepted in Enumerable.Range(0, 4))
        {
            foreach (var set in new[] { "ab", "ac", "bc", "abc", "ade" })
            {
                Searched($"accepted={accepted}&majority={set}&adopt={adopt}");
            }
        }

        foreach (var set in new[] { "abc", "bcd" })
        {
            Searched($"acceptors=4&accepted=2&majority={set}&adopt={adopt}");
        }
    }

    [Theory]
    [InlineData("bc", "on"), InlineData("bc", "off"), InlineData("ade", "off")]
    [Trait("Category", "Slow")]
    public void So_it_does_when_the_proposers_fight_through_four_rounds(string majority, string adopt) =>
        Searched($"accepted=1&majority={majority}&adopt={adopt}&duel=on");

    [Theory]
    [InlineData("duel=off", "no duel", true)]
    [InlineData("duel=on", "can go on forever", false)]
    [InlineData("duel=on&back-off=on", "ends", true)]
    [InlineData("duel=on&accepted=2", "ends", true)]
    [InlineData("duel=on&accepted=0&majority=ade", "ends", true)]
    public void A_duel_goes_on_forever_unless_somebody_waits(string query, string end, bool holds)
    {
        var run = Run($"adopt=on&{query}");

        Assert.Equal(end, run.Find("duel-end")!.Value.Text);
        Assert.Equal(holds, run.Verdicts[1].Holds);
        Assert.True(run.Verdicts[0].Holds);
    }

    [Fact]
    public void A_run_shows_two_values_or_a_duel_exactly_where_a_promise_breaks_and_stays_short()
    {
        foreach (var query in
            from one in Everyone()
            from set in Sets
            from rules in (string[])["", "&adopt=on", "&duel=on", "&adopt=on&duel=on", "&adopt=on&duel=on&back-off=on"]
            select $"acceptors={one.Acceptors}&accepted={one.Accepted}&majority={set}{rules}")
        {
            var run = Run(query);
            var breaks = run.Verdicts.Any(verdict => !verdict.Holds);

            Assert.True(breaks == (run.Trace.Events[^1].Kind == TraceEventKind.Violation), query);
            Assert.True(run.Trace.Events.Length <= 70, $"{query}: {run.Trace.Events.Length} events");
        }
    }

    [Theory]
    [InlineData(
        "majority=abc", true,
        "Proposer 2 breaks the rule when it ignores X, but gets lucky: at most 1 of 3 acceptors can accept "
        + "X in round 1, fewer than the 2 needed for a majority.")]
    [InlineData(
        "majority=abc&duel=on", false,
        "Proposer 2 gets Y chosen, proposer 1 tries again in a higher round, ignores Y and gets X chosen.")]
    [InlineData(
        "majority=bc", true,
        "At most 1 of 3 acceptors can accept X in round 1, fewer than the 2 needed for a majority: proposer 2 may "
        + "propose any value.")]
    [InlineData("majority=ab&adopt=on", true, "1 of 2 promises reports X, so proposer 2 proposes X too.")]
    public void The_verdict_says_what_happens_with_the_numbers(string query, bool holds, string reason)
    {
        var verdict = Run(query).Verdicts[0];

        Assert.Equal((holds, reason), (verdict.Holds, verdict.Reason));
    }

    [Fact]
    public void A_proposer_that_one_acceptor_has_left_for_a_rival_without_a_majority_still_decides()
    {
        var run = Run("adopt=on&duel=on&accepted=0&majority=ade");

        Assert.Equal(
            "P2 local: X", run.Trace.Lines()[^1]);
    }

    [Fact]
    public void The_default_run_ignores_a_promise_and_two_values_are_chosen()
    {
        var run = Run("");

        Assert.Equal(
            "Proposer 2 ignores X and gets Y chosen by 2 acceptors, and X can be accepted in round 1 by 2 of 3, a "
            + "majority too.",
            run.Verdicts[0].Reason);
        Assert.Contains(
            "P2 receive from A: 2 X 1",
            run.Lines());
        Assert.Equal("P2 violation: X Y", run.Trace.Lines()[^1]);
    }

    private static IEnumerable<(int Acceptors, int Accepted)> Everyone() =>
        from acceptors in Enumerable.Range(3, 3)
        from accepted in Enumerable.Range(0, acceptors + 1)
        select (acceptors, accepted);

    private static void Searched(string query)
    {
        var verdict = Run(query).Verdicts[0];
        var found = new PaxosScenario().Model(Read(query))
            .Search("one-value", new ExploreOptions(), TestContext.Current.CancellationToken);

        Assert.True(found.Outcome == (verdict.Holds ? Outcome.Holds : Outcome.Violated), $"{query}: {found.Outcome}");
    }

    private static string Text(string query, string fact) => Run(query).Find(fact)!.Value.Text;

    private static ScenarioRun Run(string query) => new PaxosScenario().Run(Read(query), 1);

    private static Settings Read(string query)
    {
        var reading = Settings.Read(new PaxosScenario(), query);
        Assert.Empty(reading.Notices);
        return reading.Settings;
    }
}
