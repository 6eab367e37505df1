using System.Globalization;
using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.CircuitBreaker;

public sealed class SharedPoolTests
{
    [Theory]
    [InlineData(10, 40, 10, 30)]
    [InlineData(10, 40, 3, 30)]
    [InlineData(10, 40, 4, 30)]
    [InlineData(20, 25, 2, 8)]
    [InlineData(5, 10, 20, 5)]
    public void Without_a_breaker_the_stall_is_that_of_a_queue_with_several_servers(
        int rate, int threads, int timeout, int outage)
    {
        // The textbook recurrence: each request starts when it has arrived, and the earliest thread is free.
        var freeAt = new PriorityQueue<decimal, decimal>(Enumerable.Repeat((-10m, -10m), threads));
        var stalled = 0m;
        var lastStart = 0m;
        var failed = 0;
        for (var request = -2 * rate; request < 2 * rate * 120; request++)
        {
            var arrival = request / (2m * rate);
            var start = Math.Max(arrival, freeAt.Dequeue());
            var hangs = request % 2 == 0 && start > 0 && start <= outage;
            var end = start + (hangs ? timeout : 0.2m);
            freeAt.Enqueue(end, end);
            failed += hangs ? 1 : 0;
            stalled += Math.Max(0, start - Math.Max(arrival, lastStart));
            lastStart = start;
        }

        var run = Run($"breaker=none&rate={rate}&threads={threads}&timeout={timeout}&outage={outage}");

        Assert.Equal((double)stalled, GetFact(run, "stalled"), tolerance: 0.001);
        Assert.Equal(failed, GetFact(run, "failed-calls"));
        Assert.Equal(stalled == 0, run.Verdicts.Single(verdict => verdict.Invariant.Name == "threads-last").Holds);
    }

    /// <summary>
    /// The fifth call starts at 0.5 s, and fails at 2.5 s, when 24 have started. A probe fails from 17.5 to 19.5 s, and
    /// the next one works from 34.5 to 34.7 s.
    /// </summary>
    [Fact]
    public void A_breaker_counts_a_call_when_it_times_out()
    {
        var run = Run("breaker=consecutive&rate=10&threads=40&timeout=2&outage=30&open=15");

        Assert.Equal(2.5, GetFact(run, "opens-at"));
        Assert.Equal(24 + 1, GetFact(run, "failed-calls"));
        Assert.Equal(34.7, GetFact(run, "closes-at"));
        Assert.Equal(0, GetFact(run, "stalled"));
    }

    [Theory]
    [InlineData(1, 5, 1)]
    [InlineData(2, 3, 3)]
    public void No_outage_ends_longer_before_the_breaker_closes_than_the_worst_case(int timeout, int open, int probes)
    {
        var runs = Enumerable.Range(5, 30).Select(outage => (Outage: outage, Run: Run(
            $"breaker=consecutive&rate=10&threads=100&timeout={timeout}&open={open}&probes={probes}&outage={outage}")));

        var longest = runs.Max(example => GetFact(example.Run, "closes-at") - example.Outage);

        // Outages last whole seconds, so they can miss the worst case by up to one.
        Assert.InRange(GetFact(runs.First().Run, "worst-close"), longest, longest + 1);
    }

    private static ScenarioRun Run(string query)
    {
        var scenario = ScenarioCatalog.Find("circuit-breaker")!;
        return scenario.Run(Settings.Read(scenario, query).Settings, seed: 1);
    }

    private static double GetFact(ScenarioRun run, string name) =>
        double.Parse(run.Find(name)!.Value.Text, CultureInfo.InvariantCulture);
}
