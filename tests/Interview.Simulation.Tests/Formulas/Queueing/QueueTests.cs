using Interview.Simulation.Formulas.Queueing;
using Interview.Simulation.Kernel;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Formulas.Queueing;

public sealed class QueueTests
{
    [Theory]
    [InlineData(50, 20)]
    [InlineData(80, 50)]
    [InlineData(90, 100)]
    [InlineData(95, 200)]
    [InlineData(99, 1000)]
    public void Waiting_explodes_near_the_capacity_of_100_a_second(double arrivals, double milliseconds) =>
        Assert.Equal(milliseconds, 1000 * new SingleServerQueue(arrivals, 100).MeanTimeInSystem.Value, 1e-6);

    [Theory]
    [InlineData(50)]
    [InlineData(80)]
    public void Serving_customers_one_by_one_gives_the_mean_time_in_the_system(double arrivals)
    {
        var queue = new SingleServerQueue(arrivals, 100);

        Near.Exact(queue.MeanTimeInSystem.Value, Samplers.SampleTimeInSystem(queue, 100, 4_000, new Xoshiro256(1)));
    }

    [Fact]
    public void At_capacity_there_is_no_steady_state()
    {
        Assert.Contains(
            "less than the service rate 100",
            Assert.Throws<ArgumentOutOfRangeException>(() => new SingleServerQueue(100, 100)).Message,
            StringComparison.Ordinal);
        Assert.Throws<ArgumentOutOfRangeException>(() => new SingleServerQueue(0, 1));
    }
}
