using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.ArrivalOrder;

public sealed class ArrivalOrderScenarioTests
{
    /// <summary>The newest event must come last: (n-1)! of n! orders.</summary>
    [Theory]
    [InlineData(2, 2, 1, "1/2")]
    [InlineData(3, 6, 2, "1/3")]
    [InlineData(4, 24, 6, "1/4")]
    [InlineData(5, 120, 24, "1/5")]
    public void Without_a_guard_one_order_in_n_ends_right(int events, int orders, int right, string share)
    {
        var played = Play($"events={events}");

        Assert.Equal($"{orders}", played.Fact("orders"));
        Assert.Equal($"{right}", played.Fact("right"));
        Assert.Equal(share, played.Fact("right-share"));
        Assert.Equal($"{orders - right}", played.Fact("wrong"));
        Assert.False(played.Holds());
        Assert.True(played.ShowsViolation());
        Assert.Equal("0", played.Fact("skipping"));
    }

    /// <summary>With a guard, only in-order arrival shows every event.</summary>
    [Theory]
    [InlineData(2, 2, 1)]
    [InlineData(3, 6, 5)]
    [InlineData(4, 24, 23)]
    [InlineData(5, 120, 119)]
    public void With_a_guard_every_order_ends_right_and_all_but_one_skip_an_event(int events, int right, int skipping)
    {
        foreach (var store in (string[])["sequence-guard", "wall-clock"])
        {
            var played = Play($"events={events}&store={store}");

            Assert.Equal($"{right}", played.Fact("right"));
            Assert.Equal("1", played.Fact("right-share"));
            Assert.Equal($"{skipping}", played.Fact("skipping"));
            Assert.True(played.Holds());
            Assert.False(played.ShowsViolation());
        }
    }

    [Theory]
    [InlineData("events=3&device=1&skew=1.9", "6")]
    [InlineData("events=3&device=1&skew=2.1", "0")]
    [InlineData("events=3&device=1&skew=2", "3")] // Equal stamps: what came first stays.
    [InlineData("events=3&device=3&skew=-0.9", "6")]
    [InlineData("events=3&device=3&skew=-1.1", "0")]
    [InlineData("events=3&device=2&skew=600", "0")]
    public void A_clock_that_is_wrong_by_more_than_the_gap_makes_a_stamp_useless(string query, string right)
    {
        Assert.Equal(right, Play($"{query}&store=wall-clock").Fact("right"));
        Assert.Equal("6", Play($"{query}&store=sequence-guard").Fact("right"));
    }

    [Theory]
    [InlineData("events=4&device=1&offline=on", "6", "0")]
    [InlineData("events=4&device=4&offline=on", "6", "6")]
    [InlineData("events=4&device=1&offline=on&store=sequence-guard", "6", "6")]
    [InlineData("events=4&device=1&offline=on&store=wall-clock", "6", "6")]
    [InlineData("events=4&device=1&offline=on&store=wall-clock&skew=3.5", "6", "0")]
    public void The_event_of_a_device_that_was_offline_always_comes_last(string query, string orders, string right)
    {
        Assert.Equal(orders, Play(query).Fact("orders"));
        Assert.Equal(right, Play(query).Fact("right"));
    }

    [Fact]
    public void The_share_is_sampled_beside_the_count()
    {
        var sampled = Play("events=3").Find("right-share")!.Sampled!;

        Assert.InRange(sampled.Share, 1.0 / 3 - 0.03, 1.0 / 3 + 0.03);
    }

    [Fact]
    public void An_order_drawn_at_random_is_shown_and_changes_no_fact()
    {
        var first = Ran.Scenario("arrival-order", "arrivals=random", 1);
        var other = Ran.Scenario("arrival-order", "arrivals=random", 4);

        Assert.Equal(first.Facts.Select(fact => fact.Value), other.Facts.Select(fact => fact.Value));
        Assert.NotEqual(first.Trace.Digest, other.Trace.Digest);
    }

    [Fact]
    public void The_verdict_names_an_order_that_ends_wrong() => Assert.Equal(
        "Of 6 arrival orders, 2 end with event 3, the newest; 1, 3, 2 ends with event 2.",
        Play("").Verdicts.Single().Reason);

    private static ScenarioRun Play(string query) => Ran.Scenario("arrival-order", query);
}
