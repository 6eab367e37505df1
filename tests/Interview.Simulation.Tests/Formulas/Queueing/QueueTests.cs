using Interview.Simulation.Formulas.Queueing;
using Interview.Simulation.Kernel;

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

    [Fact]
    public void The_time_in_system_is_exponential_so_its_99th_percentile_is_4_6_times_its_mean()
    {
        var queue = new SingleServerQueue(80, 100);

        Assert.Equal(.8, queue.Utilisation.Value, 1e-12);
        Assert.Equal(.04, queue.MeanWait.Value, 1e-12);
        Assert.Equal(Math.Log(100) * .05, queue.TimeQuantile(.99).Value, 1e-12);
        Assert.Equal(.05, queue.TimeQuantile(1 - (1 / Math.E)).Value, 1e-12);
    }

    [Theory]
    [InlineData(50)]
    [InlineData(80)]
    public void Serving_customers_one_by_one_gives_the_mean_time_in_the_system(double arrivals)
    {
        var queue = new SingleServerQueue(arrivals, 100);

        Near.Exact(queue.MeanTimeInSystem.Value, queue.SampleTimeInSystem(100, 4_000, new Xoshiro256(1)));
    }

    [Theory]
    [InlineData(50, .5)]
    [InlineData(50, .99)]
    [InlineData(80, .95)]
    public void Serving_customers_one_by_one_lets_the_share_of_a_quantile_through_in_its_time(
        double arrivals, double share)
    {
        var queue = new SingleServerQueue(arrivals, 100);
        var time = queue.TimeQuantile(share).Value;

        Near.Exact(share, queue.SampleShareWithin(time, 100, 4_000, new Xoshiro256(25)));
    }

    [Theory]
    [InlineData(2, 1, 3)]
    [InlineData(1, 1, 2)]
    [InlineData(8, 1, 10)]
    [InlineData(80, 10, 9)]
    [InlineData(.5, 1, 1)]
    public void Erlangs_C_is_the_sum_that_defines_it(double arrivals, double services, int servers)
    {
        var load = arrivals / services;
        var (term, sum) = (1.0, 0.0);
        for (var i = 0; i < servers; i++)
        {
            sum += term;
            term *= load / (i + 1);
        }

        var allBusy = term / (1 - (load / servers));

        Assert.Equal(
            allBusy / (sum + allBusy), new ServerPoolQueue(arrivals, services, servers).WaitProbability.Value, 1e-12);
    }

    [Fact]
    public void Three_servers_at_two_thirds_let_four_of_nine_customers_wait()
    {
        var queue = new ServerPoolQueue(2, 1, 3);

        Assert.Equal(4.0 / 9, queue.WaitProbability.Value, 1e-12);
        Assert.Equal(4.0 / 9, queue.MeanWait.Value, 1e-12);
        Assert.Equal(13.0 / 9, queue.MeanTimeInSystem.Value, 1e-12);
    }

    [Fact]
    public void One_server_of_a_pool_is_the_single_server_queue()
    {
        var (pool, single) = (new ServerPoolQueue(80, 100, 1), new SingleServerQueue(80, 100));

        Assert.Equal(single.Utilisation.Value, pool.WaitProbability.Value, 1e-12);
        Assert.Equal(single.MeanTimeInSystem.Value, pool.MeanTimeInSystem.Value, 1e-12);
    }

    [Fact]
    public void Serving_customers_one_by_one_gives_the_mean_wait_of_a_pool()
    {
        var queue = new ServerPoolQueue(2, 1, 3);

        Near.Exact(queue.MeanWait.Value, queue.SampleWait(100, 2_000, new Xoshiro256(2)));
    }

    [Theory]
    [InlineData(100, .05, 5)]
    [InlineData(100, 5, 500)]
    public void A_slow_dependency_takes_as_many_threads_as_its_rate_times_its_latency(
        double rate, double latency, double threads)
    {
        Assert.Equal(threads, LittlesLaw.Inside(rate, latency).Value, 1e-9);
        Assert.Equal(latency, LittlesLaw.TimeInside(threads, rate).Value, 1e-9);
    }

    [Fact]
    public void What_is_counted_inside_over_time_is_the_rate_times_the_time_that_each_stays()
    {
        // One server, arrivals 8 and services 10 a second; +1 at each arrival, -1 at each departure.
        var random = new Xoshiro256(24);
        var events = new List<(double At, int Change)>();
        var (now, free, stays) = (0.0, 0.0, 0.0);
        for (var i = 0; i < 50_000; i++)
        {
            now -= Math.Log(1 - random.NextDouble()) / 8;
            free = Math.Max(now, free) - (Math.Log(1 - random.NextDouble()) / 10);
            stays += free - now;
            events.AddRange([(now, 1), (free, -1)]);
        }

        var (inside, before, area) = (0, 0.0, 0.0);
        foreach (var (at, change) in events.OrderBy(other => other.At))
        {
            area += inside * (at - before);
            (inside, before) = (inside + change, at);
        }

        Assert.Equal(area / before, LittlesLaw.Inside(50_000 / before, stays / 50_000).Value, 1e-6);
    }

    [Fact]
    public void At_capacity_there_is_no_steady_state()
    {
        Assert.Contains(
            "less than the service rate 100",
            Assert.Throws<ArgumentOutOfRangeException>(() => new SingleServerQueue(100, 100)).Message,
            StringComparison.Ordinal);
        Assert.Throws<ArgumentOutOfRangeException>(() => new ServerPoolQueue(3, 1, 3));
        Assert.Throws<ArgumentOutOfRangeException>(() => new SingleServerQueue(0, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => new SingleServerQueue(50, 100).TimeQuantile(1));
        Assert.Throws<ArgumentOutOfRangeException>(() => LittlesLaw.TimeInside(1, 0));
        Assert.Throws<ArgumentOutOfRangeException>(
            () => new SingleServerQueue(50, 100).SampleShareWithin(-1, 2, 1, new Xoshiro256(1)));
        Assert.Throws<ArgumentOutOfRangeException>(
            () => new ServerPoolQueue(2, 1, 3).SampleWait(2, 0, new Xoshiro256(1)));
    }
}
