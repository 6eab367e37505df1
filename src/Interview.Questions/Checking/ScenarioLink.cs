using System.Collections.Immutable;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Checking;

/// <summary>A scenario with values, as the bank writes it: <c>quorum?n=3&amp;w=2</c>.</summary>
internal static class ScenarioLink
{
    /// <summary>Where the pages of scenarios are.</summary>
    public const string Folder = "/scenarios/";

    /// <summary>What is wrong with such a link, a sentence each; nothing where it works.</summary>
    public static ImmutableArray<string> Problems(string link)
    {
        var (id, query) = Parts(link);
        return ScenarioCatalog.Find(id) is { } scenario
            ? Settings.Read(scenario, query).Notices
            : [$"There is no scenario \"{id}\"."];
    }

    /// <summary>The scenario and its settings; for a link without problems.</summary>
    public static (IScenario Scenario, Settings Settings) Read(string link)
    {
        var (id, query) = Parts(link);
        var scenario = ScenarioCatalog.Find(id)!;
        return (scenario, Settings.Read(scenario, query).Settings);
    }

    /// <summary>The run that the scenario's page shows under the link; null for a link with problems.</summary>
    public static ScenarioRun? RunOf(string link) =>
        Problems(link).IsEmpty && Read(link) is var (scenario, settings) ? scenario.Run(settings, seed: 1) : null;

    private static (string Id, string Query) Parts(string link)
    {
        var cut = link.IndexOf('?', StringComparison.Ordinal);
        return cut < 0 ? (link, "") : (link[..cut], link[(cut + 1)..]);
    }
}
