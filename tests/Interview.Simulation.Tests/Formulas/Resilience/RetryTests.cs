using System.Numerics;
using Interview.Simulation.Formulas.Resilience;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Formulas.Resilience;

public sealed class RetryTests
{
    [Theory]
    [InlineData(.5, 3, 1.75, .875)]
    [InlineData(.9, 3, 2.71, .271)]
    [InlineData(1, 3, 3, 0)]
    [InlineData(0, 3, 1, 1)]
    [InlineData(.25, 1, 1, .75)]
    public void Attempts_and_success_follow_from_the_failure_of_one(
        double failure, int attempts, double mean, double success)
    {
        Assert.Equal(mean, Retries.MeanAttempts(failure, attempts).Value, 1e-12);
        Assert.Equal(success, Retries.Success(failure, attempts).Value, 1e-12);
        Near.Exact(mean, Retries.SampleAttempts(failure, attempts, 20_000, new Xoshiro256(3)));
        Near.Exact(success, Retries.SampleSuccess(failure, attempts, 20_000, new Xoshiro256(3)));
    }

    [Theory]
    [InlineData(3, 5, 243)]
    [InlineData(4, 3, 64)]
    [InlineData(1, 9, 1)]
    public void Every_layer_that_retries_multiplies_the_calls(int attempts, int layers, int calls) =>
        Assert.Equal(new BigInteger(calls), Retries.Amplification(attempts, layers).Value);

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 1.1)]
    [InlineData(5, 1.1)]
    public void A_budget_of_a_tenth_lets_the_load_grow_by_a_tenth(int attempts, double factor)
    {
        var budget = new RetryBudget(.1m);

        Assert.Equal(factor, (double)budget.LoadFactor(attempts).Value, 1e-12);
        Assert.Equal(factor * 10_000, budget.CallsWhenAllFail(10_000, attempts), 1e-9);
    }

    [Theory]
    [InlineData(Jitter.None, 3, 8, 8)]
    [InlineData(Jitter.Full, 0, 1, .5)]
    [InlineData(Jitter.Full, 3, 8, 4)]
    [InlineData(Jitter.Full, 9, 100, 50)]
    [InlineData(Jitter.Equal, 3, 8, 6)]
    [InlineData(Jitter.Decorrelated, 0, 1, 2)]
    [InlineData(Jitter.Decorrelated, 1, 2, 3.5)]
    [InlineData(Jitter.Decorrelated, 2, 4, 5.75)]
    public void The_means_of_jittered_delays_are_those_of_their_definitions(
        Jitter jitter, int retry, double ceiling, double mean)
    {
        var backoff = new Backoff(1, 100, jitter);

        Assert.Equal(ceiling, backoff.Ceiling(retry), 1e-12);
        Assert.Equal(mean, backoff.MeanDelay(retry).Value, 1e-12);
        Near.Exact(mean, backoff.SampleDelay(retry, 20_000, new Xoshiro256(4)));
    }

    [Fact]
    public void Decorrelated_jitter_has_no_closed_mean_once_the_cap_can_be_reached()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => new Backoff(1, 80, Jitter.Decorrelated).MeanDelay(3));
        Assert.Throws<ArgumentOutOfRangeException>(() => new Backoff(2, 1, Jitter.Full));
        Assert.Throws<ArgumentOutOfRangeException>(() => new RetryBudget(-1));
        Assert.Throws<ArgumentOutOfRangeException>(() => Retries.SampleAttempts(.5, 0, 9, new Xoshiro256(1)));
        Assert.Throws<ArgumentOutOfRangeException>(() => Retries.SampleSuccess(1.5, 1, 9, new Xoshiro256(1)));
        Assert.Throws<ArgumentOutOfRangeException>(() => AdaptiveThrottle.Sample(1, 2, 2, 9, new Xoshiro256(1)));
    }

    [Fact]
    public void No_delay_leaves_its_range()
    {
        var random = new Xoshiro256(5);
        foreach (var jitter in Enum.GetValues<Jitter>())
        {
            var backoff = new Backoff(2, 50, jitter);
            var delay = 2.0;
            for (var retry = 0; retry < 200; retry++)
            {
                delay = backoff.Delay(retry % 10, delay, random);
                Assert.InRange(delay, jitter switch { Jitter.Full => 0, Jitter.Equal => 1, _ => 2 }, 50);
            }
        }
    }

    [Theory]
    [InlineData(100, 50, "0", 0)]
    [InlineData(100, 40, "20/101", .198)]
    [InlineData(100, 10, "80/101", .792)]
    [InlineData(100, 0, "100/101", .990)]
    [InlineData(0, 0, "0", 0)]
    public void The_client_side_throttle_refuses_what_is_beyond_twice_the_accepted(
        int requests, int accepts, string exact, double rounded)
    {
        var refusal = AdaptiveThrottle.Refusal(requests, accepts, 2).Value;

        Assert.Equal(exact, refusal.ToString());
        Assert.Equal(rounded, refusal.ToDouble(), .0005);
        Near.Exact(refusal.ToDouble(), AdaptiveThrottle.Sample(requests, accepts, 2, 20_000, new Xoshiro256(6)));
    }
}
