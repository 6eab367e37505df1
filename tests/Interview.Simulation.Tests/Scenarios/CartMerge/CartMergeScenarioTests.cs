using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.CartMerge;

public sealed class CartMergeScenarioTests
{
    [Theory]
    [InlineData("union", "{milk, eggs, tea}", "no-addition-lost")]
    [InlineData("lww-phone", "{milk}", "removals-stick")]
    [InlineData("lww-laptop", "{milk, eggs, tea}", "no-addition-lost")]
    [InlineData("or-set", "{milk, tea}", "no-addition-lost removals-stick")]
    public void Each_merge_keeps_its_own_promises(string merge, string cart, string kept)
    {
        var played = Play($"merge={merge}");

        Assert.Equal(cart, played.Fact("cart"));
        Assert.Equal(
            kept,
            string.Join(
                ' ', played.Verdicts.Where(verdict => verdict.Holds).Select(verdict => verdict.Invariant.Name)));
        Assert.Equal(!played.Holds(), played.ShowsViolation());
    }

    [Theory]
    [InlineData("union", "{milk, eggs, tea}", true)]
    [InlineData("lww-phone", "{milk}", false)]
    [InlineData("lww-laptop", "{milk, eggs, tea}", true)]
    [InlineData("or-set", "{milk, eggs, tea}", true)]
    public void An_item_added_again_meanwhile_stays(string merge, string cart, bool holds)
    {
        var played = Play($"merge={merge}&adds-again=on");

        Assert.Equal(cart, played.Fact("cart"));
        Assert.Equal(holds, played.Holds());
    }

    [Theory]
    [InlineData("union", "3", "0", "1")]
    [InlineData("lww-phone", "1", "1", "0")]
    [InlineData("lww-laptop", "3", "0", "1")]
    [InlineData("or-set", "2", "0", "0")]
    public void Losses_and_returns_are_counted(string merge, string items, string lost, string returned)
    {
        var played = Play($"merge={merge}");

        Assert.Equal(
            (items, lost, returned),
            (played.Fact("items"), played.Fact("lost-additions"), played.Fact("returned")));
    }

    [Fact]
    public void The_verdict_names_what_came_back() => Assert.Equal(
        "The phone saw {eggs} and removed it, and it is back in {milk, eggs, tea}.",
        Play("").Verdict("removals-stick").Reason);

    private static ScenarioRun Play(string query) => Ran.Scenario("cart-merge", query);
}
