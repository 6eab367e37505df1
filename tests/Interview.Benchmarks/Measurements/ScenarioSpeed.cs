using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;
using Interview.Simulation.Scenarios;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures the time from an interaction to the rendered diagram, at each scenario's defaults.</summary>
/// <remarks>Each time is the median of several runs, and includes all server rendering.</remarks>
internal static class ScenarioSpeed
{
    private const int Rounds = 3;

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        await using var app = await apps.Interview(cancel);
        var (visits, scenarios) = (new List<Visit>(), ScenarioCatalog.All);
        for (var round = 0; round <= Rounds; round++)
        {
            foreach (var scenario in scenarios)
            {
                var visit = await Visit.Measure(app.Address, scenario.Id, cancel);

                // The first round is a warm-up.
                visits.AddRange(round == 0 ? [] : [visit]);
            }
        }

        yield return Of("first view, as static page", visits, visit => visit.PageMs);
        yield return Of("random run, with its choices", visits, visit => visit.SteeredMs);
    }

    private static Figure Of(string what, List<Visit> visits, Func<Visit, double> time)
    {
        var scenarios = visits.GroupBy(visit => visit.Scenario, StringComparer.Ordinal)
            .Select(ofOne => (Id: ofOne.Key, Ms: ofOne.Select(time).Quantile(0.5)))
            .ToArray();
        var slowest = scenarios.MaxBy(scenario => scenario.Ms);
        return new Figure(
            $"{scenarios.Length} scenarios, {what}",
            $"median {scenarios.Select(scenario => scenario.Ms).Quantile(0.5):0.0} ms, slowest "
            + $"{slowest.Ms:0.0} ms ({slowest.Id})");
    }

    /// <summary>The load times of a scenario's default run and of a steered run.</summary>
    private sealed record Visit(string Scenario, double PageMs, double SteeredMs)
    {
        public static async Task<Visit> Measure(Uri site, string scenario, CancellationToken cancel)
        {
            using var visitor = new Visitor(site);
            return new Visit(
                scenario,
                await Time(() => visitor.Load($"/scenarios/{scenario}?run=yes", cancel)),
                await Time(() => visitor.Load($"/scenarios/{scenario}?random=1", cancel)));
        }

        private static async Task<double> Time(Func<Task> work)
        {
            var began = Stopwatch.GetTimestamp();
            await work();
            return Stopwatch.GetElapsedTime(began).TotalMilliseconds;
        }
    }
}
