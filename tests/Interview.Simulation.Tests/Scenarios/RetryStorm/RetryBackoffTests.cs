using Interview.Simulation.Kernel;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.RetryStorm;

namespace Interview.Simulation.Tests.Scenarios.RetryStorm;

public sealed class RetryBackoffTests
{
    [Theory, InlineData(2), InlineData(3), InlineData(5)]
    public void The_load_matches_that_of_individual_clients_with_random_waits(int attempts)
    {
        const int Scale = 200;
        var random = new Xoshiro256(1);
        var calls = new double[100];
        for (var request = 0; request < 50 * 80 * Scale; request++)
        {
            // From step 10 on, every attempt fails.
            var step = 10 + (request % 50);
            for (var attempt = 1; attempt <= attempts; attempt++)
            {
                calls[step] += 1.0 / Scale;
                step += 1 + random.Below(1 << attempt);
            }
        }

        var settings = Settings.Read(new RetryStormScenario(), $"load=80&attempts={attempts}&backoff=on").Settings;

        Assert.All(
            RetryStormCurve.Of(settings).Steps.Skip(10),
            step => Assert.Equal(calls[step.Number], (double)step.Offered, tolerance: 4));
    }

    [Theory]
    // Two retries are over within 2 + 4 steps, so the load triples during the dip.
    [InlineData("load=33&attempts=3", "yes")]
    [InlineData("load=34&attempts=3", "no")]
    // 21 x 5 is too much, but most fourth retries aren't due yet when the dip ends.
    [InlineData("load=21&attempts=5", "yes")]
    [InlineData("load=80&attempts=3&budget=10-percent", "yes")]
    [InlineData("load=80&attempts=3&shedding=on", "yes")]
    public void Backoff_alone_helps_only_if_the_dip_ends_before_the_retries_build_up(string query, string recovers) =>
        Assert.Equal(recovers, Ran.Fact("retry-storm", $"{query}&backoff=on", "recovers"));
}
