using System.Text;
using Interview.Simulation.Scenarios;

namespace Interview.Benchmarks.Circuits;

/// <summary>Finds the scenario with the largest rendered page.</summary>
internal static class HeaviestScenario
{
    /// <summary>The id of the scenario with the longest page, at the default settings.</summary>
    /// <param name="site">The site's base URL.</param>
    public static async Task<string> Find(Uri site, CancellationToken cancel)
    {
        using var visitor = new Visitor(site);
        var pages = new List<(string Id, int Bytes)>();
        foreach (var scenario in ScenarioCatalog.All)
        {
            var page = await visitor.Load($"/scenarios/{scenario.Id}?run=yes", cancel);
            pages.Add((scenario.Id, Encoding.UTF8.GetByteCount(page.Html)));
        }

        return pages.MaxBy(page => page.Bytes).Id;
    }
}
