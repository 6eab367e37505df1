using Interview.Simulation.Scenarios;

namespace Interview.Mocks.Runs;

/// <summary>Parses a run's scenario and settings, such as <c>hot-key?k=10</c>.</summary>
public static class RunUrlParser
{
    /// <summary>The scenario and its settings, or null if there's no such scenario.</summary>
    public static (IScenario Scenario, Settings Settings)? Parse(string address)
    {
        var parts = address.Split('?', 2);
        if (ScenarioCatalog.Find(parts[0]) is not { } scenario)
        {
            return null;
        }

        return (scenario, Settings.Read(scenario, parts.Length > 1 ? parts[1] : "").Settings);
    }
}
