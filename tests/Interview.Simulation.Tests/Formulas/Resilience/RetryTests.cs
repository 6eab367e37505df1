using System.Numerics;
using Interview.Simulation.Formulas.Resilience;
using Interview.Simulation.Kernel;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Formulas.Resilience;

public sealed class RetryTests
{
    [Theory]
    [InlineData(.5, 3, 1.75)]
    [InlineData(.9, 3, 2.71)]
    [InlineData(1, 3, 3)]
    [InlineData(0, 3, 1)]
    [InlineData(.25, 1, 1)]
    public void The_mean_number_of_attempts_follows_from_the_failure_of_one(double failure, int attempts, double mean)
    {
        Assert.Equal(mean, Retries.MeanAttempts(failure, attempts).Value, 1e-12);
        Near.Exact(mean, Samplers.SampleAttempts(failure, attempts, 20_000, new Xoshiro256(3)));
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
    }

    [Fact]
    public void A_number_outside_its_range_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => new RetryBudget(-1));
        Assert.Throws<ArgumentOutOfRangeException>(() => AdaptiveThrottle.Sample(1, 2, 2, 9, new Xoshiro256(1)));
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
