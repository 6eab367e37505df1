using Interview.Simulation.Formulas.Tails;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Formulas.Tails;

public sealed class FanOutTests
{
    [Theory]
    [InlineData(5, .049)]
    [InlineData(10, .096)]
    [InlineData(20, .182)]
    [InlineData(50, .395)]
    [InlineData(100, .634)]
    public void One_slow_call_in_a_hundred_makes_wide_requests_slow(int calls, double slow)
    {
        var request = new FanOut(.01, calls);

        Assert.Equal(slow, request.SlowRequest.Value, .0005);
        Near.Exact(request.SlowRequest.Value, request.Sample(10_000, new Xoshiro256(18)));
    }

    [Theory]
    [InlineData(100, 1)]
    [InlineData(100, 3)]
    [InlineData(10, 2)]
    public void Answers_that_may_be_missing_follow_the_binomial_distribution(int calls, int spare)
    {
        var request = new FanOut(.03, calls, spare);
        var (p, fast) = (Fraction.Of(3, 100).ToDouble(), 0.0);
        for (var slow = 0; slow <= spare; slow++)
        {
            fast += (double)Combinations.Count(calls, slow) * Math.Pow(p, slow) * Math.Pow(1 - p, calls - slow);
        }

        Assert.Equal(1 - fast, request.SlowRequest.Value, 1e-9);
        Near.Exact(request.SlowRequest.Value, request.Sample(10_000, new Xoshiro256(19)));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 1)]
    public void A_call_that_is_never_or_always_slow_decides_for_the_request(double slow, double request) =>
        Assert.Equal(request, new FanOut(slow, 7, 3).SlowRequest.Value);

    [Fact]
    public void Both_copies_of_a_hedged_call_are_slow_once_in_ten_thousand()
    {
        var random = new Xoshiro256(20);
        var both = Enumerable.Range(0, 100_000).Count(_ => random.NextDouble() < .1 & random.NextDouble() < .1);

        Assert.Equal(.0001, FanOut.Hedged(.01).Value, 1e-12);
        Near.Exact(FanOut.Hedged(.1).Value, new Estimate(both, 100_000));
    }

    [Fact]
    public void A_number_outside_its_range_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => new FanOut(1.1, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => new FanOut(.1, 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => new FanOut(.1, 3, 3));
    }
}
