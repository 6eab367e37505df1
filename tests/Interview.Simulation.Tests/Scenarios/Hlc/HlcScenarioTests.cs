using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Hlc;

namespace Interview.Simulation.Tests.Scenarios.Hlc;

public sealed class HlcScenarioTests
{
    [Fact]
    public void A_fast_sender_pulls_the_receiver_forward()
    {
        var played = Play("stamp=hybrid");

        Assert.Equal("s(10,1) t(1,0) u(10,2) v(10,3) w(10,4) x(12,0)", played.Fact("stamps"));
        Assert.Equal("(10,2)", played.Fact("first-receipt"));
        Assert.Equal("(12,0)", played.Fact("last"));
        Assert.Equal("8", played.Fact("lead"));
        Assert.Equal("8", played.Fact("skew"));
        Assert.Equal("4", played.Fact("count"));
        Assert.True(played.Holds());
        Assert.False(played.ShowsViolation());
    }

    /// <summary>s at 10 causes u at 2, v at 3 and w at 4; x at 12 is later anyway.</summary>
    [Fact]
    public void Physical_stamps_put_effects_before_their_cause()
    {
        var played = Play("");

        Assert.Equal("3", played.Fact("misplaced"));
        Assert.False(played.Verdict("effects-are-later").Holds);
        Assert.True(played.Verdict("near-physical-time").Holds);
        Assert.True(played.ShowsViolation());
        Assert.Equal(
            "In 3 of 14 cause-and-effect pairs, the effect's timestamp is not larger. u is an effect of s, and "
            + "is stamped 2, not later than 10.",
            played.Verdict("effects-are-later").Reason);
    }

    [Fact]
    public void Clocks_that_agree_need_no_logical_part()
    {
        var played = Play("script=even-clocks");

        Assert.Equal("s(1,0) t(3,0) u(7,0) v(2,0) w(4,0) x(5,0)", played.Fact("stamps"));
        Assert.Equal("0", played.Fact("lead"));
        Assert.True(played.Holds());
    }

    /// <summary>Worked out by hand with figure 5 of the paper: C is 7 behind A, B 14.</summary>
    [Fact]
    public void A_stamp_travels_over_three_processes()
    {
        var played = Play("script=three-processes&stamp=hybrid");

        Assert.Equal(
            "s(20,0) t(24,0) u(5,0) v(20,1) w(20,2) x(12,0) y(20,3) z(20,4)",
            played.Fact("stamps"));
        Assert.Equal("14", played.Fact("lead"));
    }

    [Theory]
    [InlineData("ahead-b=9", "(11,0)", "(21,0)")]
    [InlineData("ahead-b=8", "(10,2)", "(20,0)")]
    [InlineData("ahead-a=10", "(20,2)", "(20,5)")]
    public void A_clock_moved_forward_moves_the_stamps(string query, string first, string last)
    {
        Assert.Equal(first, Play(query).Fact("first-receipt"));
        Assert.Equal(last, Play(query).Fact("last"));
    }

    [Fact]
    public void Hybrid_stamps_keep_both_promises_at_every_skew()
    {
        foreach (var query in
            from script in HlcScripts.Names
            from a in (int[])[0, 1, 5, 8, 9, 76]
            from b in (int[])[0, 1, 5, 8, 9, 76]
            select $"script={script}&ahead-a={a}&ahead-b={b}&ahead-c={a}&stamp=hybrid")
        {
            var played = Play(query);

            Assert.True(played.Holds());
            Assert.Equal(played.Value("skew"), played.Value("lead"));
        }
    }

    [Fact]
    public void Every_reading_is_from_0_to_100()
    {
        foreach (var name in HlcScripts.Names)
        {
            var most =
                ScenarioCatalog.Find("hlc")!.Parameters.OfType<WholeNumber>().Select(number => number.Max).ToArray();
            var script = HlcScripts.Read(name, most[0], most[1], most[2]);

            Assert.All(script.Events, happened => Assert.InRange(happened.Reading!.Value, 0, 100));
            Assert.All(script.Processes.Select((_, index) => index), process =>
                Assert.InRange(script.Events.Count(happened => happened.Process == process), 1, 8));
        }
    }

    private static ScenarioRun Play(string query) => Ran.Scenario("hlc", query);
}
