using Interview.Simulation.Scenarios;

namespace Interview.Web.Features.Scenarios;

/// <summary>The page of a scenario that has its event diagram.</summary>
internal static class Explorer
{
    /// <summary>What it is called: only a scenario that can be steered has other runs to explore.</summary>
    public static string NameOf(IScenario scenario) =>
        scenario is IPlayableScenario ? "Explore all runs" : "Event by event";
}
