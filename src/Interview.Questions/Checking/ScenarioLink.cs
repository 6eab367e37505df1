using System.Collections.Immutable;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Checking;

/// <summary>A scenario with values, as the bank writes it: <c>quorum?n=3&amp;w=2</c>.</summary>
public static class ScenarioLink
{
    /// <summary>The URL prefix of scenario pages.</summary>
    public const string Folder = "/scenarios/";

    /// <summary>The prefix of the parameters with which a figure fills its scenario's slots.</summary>
    public const string SlotPrefix = "slot.";

    public static bool IsSlot(string parameter) => parameter.StartsWith(SlotPrefix, StringComparison.Ordinal);

    public static string WithoutSlots(string link)
    {
        var (id, query) = SplitUrl(link);
        return $"{id}?{string.Join('&', query.Split('&').Where(parameter => !IsSlot(parameter)))}";
    }

    /// <summary>Gets the URL of a link's run. It spells out the defaults, because a bare URL opens a preset.</summary>
    public static string GetUrl(string link)
    {
        if (ScenarioCatalog.Find(link) is { } scenario)
        {
            return $"{Folder}{link}?{Settings.Read(scenario, "").Settings.Query}";
        }

        return Folder + link;
    }

    /// <summary>Returns the error messages for a scenario link, or none if it's valid.</summary>
    public static ImmutableArray<string> FindProblems(string link)
    {
        var (id, query) = SplitUrl(link);
        var scenario = ScenarioCatalog.Find(id);
        if (scenario is null)
        {
            return [$"There is no scenario \"{id}\"."];
        }

        return Settings.Read(scenario, query).Notices;
    }

    /// <summary>Parses a valid link into its scenario and settings.</summary>
    public static (IScenario Scenario, Settings Settings) Read(string link)
    {
        var (id, query) = SplitUrl(link);
        var scenario = ScenarioCatalog.Find(id)!;
        return (scenario, Settings.Read(scenario, query).Settings);
    }

    /// <summary>Returns the run that the linked page shows, or null if the link is invalid.</summary>
    public static ScenarioRun? GetRun(string link)
    {
        if (!FindProblems(link).IsEmpty)
        {
            return null;
        }

        var (scenario, settings) = Read(link);
        return scenario.Run(settings, seed: 1);
    }

    private static (string Id, string Query) SplitUrl(string link)
    {
        var separator = link.IndexOf('?', StringComparison.Ordinal);
        return separator < 0 ? (link, "") : (link[..separator], link[(separator + 1)..]);
    }
}
