using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.CartMerge;

public sealed class CartMergeScenarioTests
{
    [Theory]
    [InlineData("union", "{milk, eggs, tea}", "no-addition-lost no-false-conflict")]
    [InlineData("lww-phone", "{milk}", "removals-stick no-false-conflict")]
    [InlineData("lww-laptop", "{milk, eggs, tea}", "no-addition-lost no-false-conflict")]
    [InlineData("or-set", "{milk, tea}", "no-addition-lost removals-stick no-false-conflict")]
    [InlineData("ask", "{milk, tea}", "no-addition-lost removals-stick no-false-conflict")]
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

    /// <summary>Compares the sets of edits that the carts include, which is what a vector stands for.</summary>
    [Theory]
    [InlineData("edits=apart", "-eggs", "+tea")]
    [InlineData("edits=apart&adds-again=on", "-eggs", "+tea +eggs")]
    [InlineData("edits=uneven", "-eggs +jam", "+tea")]
    [InlineData("edits=uneven&adds-again=on", "-eggs +jam", "+tea +eggs")]
    [InlineData("edits=in-turn", "+tea -eggs", "+tea")]
    [InlineData("edits=in-turn&adds-again=on", "+tea +eggs -eggs", "+tea +eggs")]
    public void A_vector_wins_only_with_all_of_the_other_edits_but_a_counter_wins_with_more_edits(
        string query, string onPhone, string onLaptop)
    {
        var phone = onPhone.Split(' ').ToHashSet(StringComparer.Ordinal);
        var laptop = onLaptop.Split(' ').ToHashSet(StringComparer.Ordinal);
        string[] bySign = ["laptop", "neither", "phone"];
        var withMoreEdits = bySign[Math.Sign(phone.Count - laptop.Count) + 1];

        var vector = Play($"{query}&stamp=vector&merge=ask");

        Assert.Equal(phone.IsSupersetOf(laptop) ? "phone" : "neither", vector.Fact("winner"));
        Assert.True(vector.Holds());
        Assert.Equal(withMoreEdits, Play($"{query}&stamp=counter").Fact("winner"));
        Assert.Equal(withMoreEdits, Play($"{query}&stamp=vector&replace=higher-total").Fact("winner"));
    }

    [Theory]
    [InlineData("edits=uneven&stamp=wall-clock", "10:03", "10:01", "{milk, jam}", "lost")]
    [InlineData("edits=uneven&stamp=counter", "v2", "v1", "{milk, jam}", "lost")]
    [InlineData("edits=uneven&stamp=vector", "(2, 0)", "(0, 1)", "{milk, tea, jam}", "")]
    [InlineData("edits=uneven&stamp=wall-clock&fast-clock=on", "10:03", "10:06", "{milk, eggs, tea}", "lost back")]
    [InlineData("edits=in-turn&stamp=counter&fast-clock=on", "v2", "v1", "{milk, tea}", "")]
    [InlineData("edits=in-turn&stamp=vector&replace=all-higher", "(1, 1)", "(0, 1)", "{milk, tea}", "asked")]
    [InlineData("edits=in-turn&stamp=vector&replace=never", "(1, 1)", "(0, 1)", "{milk, tea}", "asked")]
    [InlineData("edits=in-turn", "none", "none", "{milk, tea}", "asked")]
    public void The_stamps_decide_what_is_kept(string query, string phone, string laptop, string cart, string broken)
    {
        var played = Play($"{query}&merge=ask");

        string[] failures = ["lost", "back", "asked"];
        var failed = failures.Where((_, index) => !played.Verdicts[index].Holds);
        Assert.Equal((phone, laptop), (played.Fact("phone-stamp"), played.Fact("laptop-stamp")));
        Assert.Equal((cart, broken), (played.Fact("cart"), string.Join(' ', failed)));
        Ran.Check(played);
    }

    [Fact]
    public void The_verdict_names_what_came_back() => Assert.Equal(
        "The phone saw {eggs} and removed it, and it is back in {milk, eggs, tea}.",
        Play("").Verdict("removals-stick").Reason);

    private static ScenarioRun Play(string query) => Ran.Scenario("cart-merge", query);
}
