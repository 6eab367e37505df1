using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Kernel;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Clusters.Timed;

/// <summary>Sample means must be within 4 standard errors of the distributions' exact means.</summary>
public sealed class LatencyTests
{
    private const int Trials = 20_000;

    [Theory]
    [MemberData(nameof(Means))]
    public void The_mean_of_what_is_drawn_is_that_of_the_distribution(Latency latency, double mean)
    {
        var random = new Xoshiro256(7);
        var drawn = MeanEstimate.Of(Trials, () => latency.Draw(random));

        Assert.InRange(drawn.Mean, mean - (4 * drawn.StandardError) - .5, mean + (4 * drawn.StandardError) + .5);
    }

    public static TheoryData<Latency, double> Means => new()
    {
        { new ConstantLatency(250), 250 },
        { new UniformLatency(100, 300), 200 },
        { new ExponentialLatency(2_000), 2_000 },
        { new ParetoLatency(1_000, 5), 1_000 * 5 / 4.0 },
        { new MixedLatency([new(3, new ConstantLatency(100)), new(1, new ExponentialLatency(900))]), 300 },

        // .9122 of x_m alpha / (alpha - 1) and .0878 of 1 / rate.
        { MixedLatency.LinkedInSolidState, (.9122 * 235 * 10 / 9) + (.0878 * 1000 / 1.66) },
    };

    [Fact]
    public void Numbers_that_make_no_distribution_are_refused_by_name()
    {
        Refused("Microseconds", () => new ConstantLatency(-1));
        Refused("LongestMicroseconds", () => new UniformLatency(5, 4));
        Refused("LongestMicroseconds", () => new UniformLatency(0, 1L << 31));
        Refused("MeanMicroseconds", () => new ExponentialLatency(double.NaN));
        Refused("ShortestMicroseconds", () => new ParetoLatency(0, 1));
        Refused("Shape", () => new ParetoLatency(1, 0));
        Refused("Weight", () => new WeightedLatency(0, new ConstantLatency(1)));
        Assert.Throws<ArgumentException>(() => new MixedLatency([]));

        static void Refused(string name, Func<object> make) =>
            Assert.Equal(name, Assert.Throws<ArgumentOutOfRangeException>(make).ParamName);
    }

    [Fact]
    public void No_latency_is_shorter_than_the_shortest_of_its_distribution()
    {
        var random = new Xoshiro256(8);
        for (var i = 0; i < 1_000; i++)
        {
            Assert.InRange(new ParetoLatency(50, .5).Draw(random), 50, 1_000_000_000_000_000);
            Assert.InRange(new UniformLatency(3, 5).Draw(random), 3, 5);
        }
    }
}
