using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.Redlock;

public sealed class RedlockScenarioTests
{
    [Theory]
    [InlineData(3, "2", "1")]
    [InlineData(5, "3", "2")]
    [InlineData(7, "4", "3")]
    public void A_majority_is_needed_and_the_rest_may_be_down(int servers, string majority, string tolerates)
    {
        Assert.Equal(majority, Ran.Value("redlock", $"n={servers}", "majority").Text);
        Assert.Equal(tolerates, Ran.Value("redlock", $"n={servers}", "tolerates").Text);
        Assert.Equal("yes", Ran.Value("redlock", $"n={servers}&down={tolerates}", "acquired").Text);
        Assert.Equal("no", Ran.Value("redlock", $"n={servers}&down={servers - servers / 2}", "acquired").Text);
    }

    [Theory]
    [InlineData(10_000, 120, "9778", "yes")]
    [InlineData(30_000, 500, "29198", "yes")]
    [InlineData(5_000, 50, "4898", "yes")]
    [InlineData(1_000, 985, "3", "yes")]
    [InlineData(1_000, 990, "-2", "no")]
    [InlineData(1_000, 988, "0", "no")]
    public void The_lock_is_held_only_while_time_is_left(int ttl, int elapsed, string validity, string acquired)
    {
        var run = Ran.Scenario("redlock", $"ttl={ttl}&elapsed={elapsed}&restart=none");

        Assert.Equal(validity, run.Find("validity")!.Value.Text);
        Assert.Equal(acquired, run.Find("acquired")!.Value.Text);
    }

    [Theory]
    // A bare majority granted the lock, and one of those servers loses the key.
    [InlineData("", 3, 2)]
    [InlineData("n=3", 2, 2)]
    [InlineData("n=7", 4, 2)]
    // The key is kept, or its server stays out.
    [InlineData("restart=with-fsync", 2, 1)]
    [InlineData("restart=delayed", 2, 1)]
    [InlineData("restart=none", 2, 1)]
    // One more server down, or client 1 on all servers.
    [InlineData("down=1", 2, 1)]
    [InlineData("reached=all", 1, 1)]
    // A clock jump of at least the key's remaining TTL has the same effect as losing the key.
    [InlineData("restart=none&jump=9880", 3, 2)]
    [InlineData("restart=none&jump=9879", 2, 1)]
    [InlineData("down=1&jump=9880", 3, 2)]
    // Client 1 gave up, so client 2 is the only holder.
    [InlineData("ttl=1000&elapsed=990&restart=none", 5, 1)]
    [InlineData("down=3&restart=none", 2, 0)]
    public void A_second_client_is_granted_what_the_first_left_and_what_was_forgotten(
        string query, int grants, int holders)
    {
        var run = Ran.Scenario("redlock", query);

        Assert.Equal(new WholeValue(grants), run.Find("second-grants")!.Value);
        Assert.Equal(new WholeValue(holders), run.Find("holders")!.Value);
        Assert.Equal(holders < 2, Assert.Single(run.Verdicts).Holds);
    }

    [Theory]
    [InlineData("n=3&down=4")]
    [InlineData("n=7&jump=30000")]
    [InlineData("n=7&reached=all&down=3&restart=delayed")]
    [InlineData("elapsed=30000")]
    public void Every_run_is_short_and_shows_what_breaks(string query) => Ran.Check(Ran.Scenario("redlock", query));

    [Fact]
    public void The_reason_gives_the_numbers_of_both_clients() => Assert.Equal(
        "Client 1 has 3 of 5 servers and 9,778 ms left, and client 2 is granted 3 of the 3 that it needs, because a "
        + "server forgot the key.",
        Ran.Scenario("redlock", "").Verdicts.Single().Reason);
}
