using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.LwwSkew;

public sealed class LwwSkewScenarioTests
{
    [Theory]
    [InlineData("skew=5&delay=3", "A")]
    [InlineData("skew=5&delay=6", "B")]
    [InlineData("skew=5&delay=5", "B")]
    [InlineData("skew=5&delay=5&tie=lower-id", "A")]
    [InlineData("skew=5&delay=5.000000000001&tie=lower-id", "B")]
    [InlineData("skew=5&delay=4.999999999999", "A")]
    [InlineData("skew=-5&delay=0", "B")]
    [InlineData("skew=0&delay=0&tie=lower-id", "A")]
    [InlineData("skew=600&delay=599", "A")]
    [InlineData("skew=-600&delay=0.001&tie=lower-id", "B")]
    public void The_later_write_survives_only_once_the_skew_has_passed(string query, string survivor)
    {
        foreach (var stamp in (string[])["wall-clock", "hybrid"])
        {
            var played = Play($"{query}&stamp={stamp}");

            Assert.Equal(survivor, played.Fact("survivor"));
            Assert.Equal(survivor == "B" ? "yes" : "no", played.Fact("later-kept"));
            Assert.Equal(survivor == "B", played.Holds());
            Assert.Equal(survivor == "A", played.ShowsViolation());
        }
    }

    [Theory]
    [InlineData("skew=5", "5")]
    [InlineData("skew=0.25", "0.25")]
    [InlineData("skew=-5", "0")]
    [InlineData("skew=5&stamp=hybrid", "5")]
    [InlineData("skew=5&stamp=hybrid&heard=on", "0")]
    [InlineData("skew=5&stamp=one-owner", "0")]
    [InlineData("skew=5&heard=on", "5")]
    public void The_loss_window_is_the_skew_of_a_fast_clock(string query, string window) =>
        Assert.Equal(window, Play(query).Fact("loss-window"));

    [Theory]
    [InlineData("stamp=hybrid&heard=on")]
    [InlineData("stamp=one-owner")]
    public void A_stamp_that_follows_causality_keeps_the_later_write_at_every_skew(string how)
    {
        foreach (var skew in (string[])["-600", "-5", "0", "3", "5", "600"])
        {
            Assert.True(Play($"{how}&skew={skew}&tie=lower-id").Holds());
        }
    }

    [Theory]
    [InlineData("", "5 s", "3 s")]
    [InlineData("stamp=hybrid", "(5 s, 0)", "(3 s, 0)")]
    [InlineData("stamp=hybrid&heard=on", "(5 s, 0)", "(5 s, 2)")]
    [InlineData("stamp=hybrid&heard=on&delay=6", "(5 s, 0)", "(6 s, 1)")]
    [InlineData("stamp=one-owner", "version 1", "version 2")]
    public void The_stamps_are_shown_as_the_clocks_give_them(string query, string a, string b)
    {
        Assert.Equal(a, Play(query).Fact("stamp-a"));
        Assert.Equal(b, Play(query).Fact("stamp-b"));
    }

    [Fact]
    public void An_owner_of_the_key_numbers_each_write_in_a_round_trip()
    {
        var trace = Play("stamp=one-owner").Trace;

        Assert.Equal(["A", "B", "owner"], trace.Lanes.Select(lane => lane.Id));
        Assert.Equal(
            [
                "A send",
                "owner receive from A: 1 {newest = version 1}",
                "owner send: 1",
                "A receive from owner: 1 {value = A, stamp = version 1}",
                "B send",
                "owner receive from B: 2 {newest = version 2}",
                "owner send: B 2",
                "B receive from owner: 2 {value = B, stamp = version 2}",
            ],
            trace.Lines().Take(8));
        Assert.Equal(12, trace.Events.Length);
    }

    [Fact]
    public void The_verdict_gives_both_stamps() => Assert.Equal(
        "B writes 3 s after A. A's write is stamped 5 s and B's 3 s, so A's write survives.",
        Play("").Verdicts.Single().Reason);

    private static ScenarioRun Play(string query) => Ran.Scenario("lww-skew", query);
}
