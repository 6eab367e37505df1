using Interview.Simulation.Formulas.Detection;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Formulas.Detection;

public sealed class DetectionTests
{
    [Theory]
    [InlineData(1000, .3010)]
    [InlineData(1200, 1.6428)]
    [InlineData(1500, 7.2999)]
    public void Phi_is_Akkas_for_a_mean_of_1000_and_a_deviation_of_100(double elapsed, double phi) =>
        Assert.Equal(phi, PhiAccrual.Normal(elapsed, 1000, 100).Value, .00005);

    [Theory]
    // From the spec of Akka's detector: elapsed, mean, deviation, phi, and tolerance.
    [InlineData(0, 1000, 100, 0, .1)]
    [InlineData(500, 1000, 100, .1, .1)]
    [InlineData(1000, 1000, 100, .3, .1)]
    [InlineData(1200, 1000, 100, 1.6, .1)]
    [InlineData(1400, 1000, 100, 4.7, .1)]
    [InlineData(1600, 1000, 100, 10.8, .1)]
    [InlineData(1700, 1000, 100, 15.3, .1)]
    [InlineData(10, 0, 1, 38, 1)]
    [InlineData(-25, 0, 1, 0, 0)]
    public void Phi_is_realistic_and_survives_outliers(
        double elapsed, double mean, double deviation, double phi, double off) =>
        Assert.Equal(phi, PhiAccrual.Normal(elapsed, mean, deviation).Value, off);

    [Theory]
    // The standard normal distribution function.
    [InlineData(0, .5)]
    [InlineData(6, .7257)]
    [InlineData(15, .9332)]
    [InlineData(20, .97725)]
    [InlineData(25, .99379)]
    [InlineData(35, .99977)]
    public void The_logistic_curve_stays_within_a_thousandth_of_the_normal_distribution(double elapsed, double share) =>
        Assert.Equal(share, 1 - Math.Pow(10, -PhiAccrual.Normal(elapsed, 0, 10).Value), .001);

    [Theory]
    [InlineData(5, 11.51)]
    [InlineData(8, 18.42)]
    [InlineData(12, 27.63)]
    public void With_exponential_intervals_phi_takes_its_time(double phi, double seconds)
    {
        Assert.Equal(seconds, PhiAccrual.SilenceUntil(phi, 1).Value, .005);
        Assert.Equal(phi, PhiAccrual.Exponential(PhiAccrual.SilenceUntil(phi, 1).Value, 1).Value, 1e-9);
    }

    [Fact]
    public void Phi_is_the_logarithm_of_the_share_of_intervals_that_are_longer()
    {
        var random = new Xoshiro256(10);
        var longer = Enumerable.Range(0, 20_000).Count(_ => -Math.Log(1 - random.NextDouble()) > 2.5);

        Near.Exact(Math.Pow(10, -PhiAccrual.Exponential(2.5, 1).Value), new Estimate(longer, 20_000));
    }

    [Fact]
    public void A_detector_learns_the_intervals_and_forgets_the_oldest()
    {
        var fresh = new PhiAccrualDetector(3, 100, 0, 1000);
        Assert.Equal(0, fresh.Phi(5_000));

        // Akka: with an estimate of 1 s, one heartbeat gives about 0.3 after 1 s, 4.5 after 2 s, over 15 after 3 s.
        var first = fresh.Heartbeat(0);
        Assert.Equal(.3, first.Phi(1_000), .2);
        Assert.Equal(4.5, first.Phi(2_000), .3);
        Assert.True(first.Phi(3_000) > 15);

        var steady = first.Heartbeat(500).Heartbeat(1_000).Heartbeat(1_500);
        Assert.Equal(500, steady.MeanMs);
        Assert.Equal(0, steady.DeviationMs);
        Assert.Equal(PhiAccrual.Normal(700, 500, 100).Value, steady.Phi(2_200), 1e-12);
    }

    [Fact]
    public void An_interval_of_zero_leaves_the_window_like_any_other()
    {
        long[] arrivals = [0, 0, 100, 300, 600];

        var detector = arrivals.Aggregate(new PhiAccrualDetector(2, 100, 0, 1000), (last, at) => last.Heartbeat(at));

        Assert.Equal((200 + 300) / 2.0, detector.MeanMs);
    }

    [Fact]
    public void An_acceptable_pause_is_no_reason_for_suspicion()
    {
        var detector = new PhiAccrualDetector(10, 100, 3_000, 1000).Heartbeat(0);

        Assert.Equal(PhiAccrual.Normal(0, 0, 1).Value, detector.Phi(4_000), 1e-12);
        Assert.Throws<ArgumentOutOfRangeException>(() => detector.Heartbeat(-1));
    }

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
        FalseAlarms.Sample(loss, missed, 5_000, new Xoshiro256(11)));

    [Theory]
    [InlineData(2, 1)]
    [InlineData(5, 1.463)]
    [InlineData(10, 1.530)]
    public void Swim_needs_about_a_period_and_a_half(int members, double periods)
    {
        Assert.Equal(periods, Swim.MeanPeriods(members).Value, .0005);
        Near.Exact(Swim.MeanPeriods(members).Value, Swim.Sample(members, 20_000, new Xoshiro256(12)));
    }

    [Fact]
    public void However_large_the_group_Swim_needs_at_most_1_582_periods()
    {
        Assert.Equal(1.582, Swim.LimitPeriods, .0005);
        Assert.Equal(Swim.LimitPeriods, Swim.MeanPeriods(1_000_000).Value, 1e-5);
        Assert.True(Swim.MeanPeriods(1_000).Value < Swim.LimitPeriods);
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
        Near.Exact(mean, checks.Sample(20_000, new Xoshiro256(13)));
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
        Assert.Throws<ArgumentOutOfRangeException>(() => PhiAccrual.Normal(1, 1, 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => PhiAccrual.Exponential(-1, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => FalseAlarms.MeanHeartbeats(Fraction.Of(0, 1), 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => FalseAlarms.MeanHeartbeats(Fraction.Of(1, 1), 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => Swim.MeanPeriods(1));
        Assert.Throws<ArgumentOutOfRangeException>(() => new HealthChecks(0, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => DeadServer.Share(1, ServerChoice.Random));
    }
}
