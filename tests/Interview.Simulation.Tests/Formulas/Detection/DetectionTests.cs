using Interview.Simulation.Formulas.Detection;
using Interview.Simulation.Kernel;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Formulas.Detection;

public sealed class DetectionTests
{
    [Theory]
    [InlineData(5, 11.51)]
    [InlineData(8, 18.42)]
    [InlineData(12, 27.63)]
    public void With_exponential_intervals_phi_takes_its_time(double phi, double seconds) =>
        Assert.Equal(seconds, PhiAccrual.SilenceUntil(phi, 1).Value, .005);

    [Theory]
    [InlineData(5, 1, "20")]
    [InlineData(5, 2, "420")]
    [InlineData(5, 3, "8420")]
    [InlineData(1, 3, "1010100")]
    [InlineData(10, 3, "1110")]
    public void False_alarms_become_rare_with_every_heartbeat_that_may_miss(int percent, int missed, string mean) =>
        Assert.Equal(mean, FalseAlarms.MeanHeartbeats(Fraction.Of(percent, 100), missed).Value.ToString());

    [Theory]
    [InlineData(.2, 1)]
    [InlineData(.2, 3)]
    [InlineData(.05, 2)]
    public void Losing_heartbeats_one_by_one_gives_the_mean_wait_for_an_alarm(double loss, int missed) => Near.Exact(
        FalseAlarms.MeanHeartbeats(Fraction.Near(loss, 12), missed).Value.ToDouble(),
        Samplers.SampleHeartbeats(loss, missed, 5_000, new Xoshiro256(11)));

    [Theory]
    [InlineData(2, 1)]
    [InlineData(5, 1.463)]
    [InlineData(10, 1.530)]
    public void Swim_needs_about_a_period_and_a_half(int members, double periods)
    {
        Assert.Equal(periods, Swim.MeanPeriods(members).Value, .0005);
        Near.Exact(Swim.MeanPeriods(members).Value, Samplers.SampleSwimPeriods(members, 20_000, new Xoshiro256(12)));
    }

    [Fact]
    public void However_large_the_group_Swim_needs_at_most_1_582_periods()
    {
        Assert.Equal(1.582, Swim.MeanPeriods(1_000_000).Value, .0005);
        Assert.True(Swim.MeanPeriods(1_000).Value < 1.582);
    }

    [Theory]
    [InlineData(10, 3, 30, 25)]
    [InlineData(5, 2, 10, 7.5)]
    [InlineData(7, 1, 7, 3.5)]
    public void Checks_remove_a_dead_server_after_so_many_intervals(
        int interval, int threshold, int longest, double mean)
    {
        var checks = new HealthChecks(interval, threshold);

        Assert.Equal(longest, checks.LongestSeconds.Value);
        Assert.Equal(mean, checks.MeanSeconds.Value.ToDouble());
    }

    [Theory]
    [InlineData(5, ServerChoice.RoundRobin, "1/5")]
    [InlineData(5, ServerChoice.Random, "1/5")]
    [InlineData(5, ServerChoice.TwoChoices, "2/5")]
    [InlineData(2, ServerChoice.TwoChoices, "1")]
    public void A_dead_server_that_fails_fast_draws_twice_its_share_from_two_choices(
        int servers, ServerChoice choice, string share)
    {
        var exact = DeadServer.Share(servers, choice).Value;

        Assert.Equal(share, exact.ToString());
        Near.Exact(exact.ToDouble(), DeadServer.Sample(servers, choice, 20_000, new Xoshiro256(14)));
    }

    [Fact]
    public void A_number_outside_its_range_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => FalseAlarms.MeanHeartbeats(Fraction.Of(0, 1), 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => FalseAlarms.MeanHeartbeats(Fraction.Of(1, 1), 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => Swim.MeanPeriods(1));
        Assert.Throws<ArgumentOutOfRangeException>(() => new HealthChecks(0, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => DeadServer.Share(1, ServerChoice.Random));
    }
}
