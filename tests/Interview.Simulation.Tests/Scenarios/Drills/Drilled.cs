using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Simulation.Tests.Scenarios.Drills;

/// <summary>Creates drills from scenario URLs.</summary>
internal static class Drilled
{
    public static (IScenario Scenario, Settings Settings) Set(string link)
    {
        var scenario = ScenarioCatalog.Find(link.Split('?')[0])!;
        var reading = Settings.Read(scenario, link.Split('?') is [_, var query] ? query : "");
        Assert.Empty(reading.Notices);
        return (scenario, reading.Settings);
    }

    /// <summary>A drill to steer a run.</summary>
    public static RunDrill Steered(string link, string promise, FaultBudget? faults = null, int? steps = null)
    {
        var (scenario, settings) = Set(link);
        return new RunDrill(
            (IPlayableScenario)scenario,
            settings,
            Promise.Find(scenario, settings, promise)!,
            new DrillLimits(faults ?? FaultBudget.Any, steps));
    }

    /// <summary>A drill to set parameters.</summary>
    public static SettingsDrill Settable(string link, string promise, params string[] maySet)
    {
        var (scenario, settings) = Set(link);
        return new SettingsDrill(
            scenario, settings, Promise.Find(scenario, settings, promise)!, [.. maySet], FaultBudget.Any);
    }

    public static RunId Run(string link, params ushort[] choices)
    {
        var (scenario, settings) = Set(link);
        return new RunId(scenario.Id, scenario.Version, settings.Query, 1, [.. choices]);
    }
}
