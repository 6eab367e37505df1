using Interview.Playback.Narrators.Elections;
using Interview.Playback.Runs;
using Interview.Simulation.Sandbox.Runs;
using Interview.Simulation.Sandbox.Systems;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Widgets;

/// <summary>The link from a scenario to the same system in the sandbox.</summary>
public static class SandboxLink
{
    private const string TwoPhaseCommit = "commit";

    /// <summary>The settings that can hold a scenario's number of servers.</summary>
    private static readonly string[] ServerSettings = ["n", "acceptors", "nodes"];

    /// <summary>Keeps the run if it's the sandbox's own, and otherwise the number of servers, if that fits.</summary>
    public static string GetUrl(SystemKind system, ScenarioView view)
    {
        var url = $"/sandbox?system={system.Id}";
        if (view.Narrator.DrawResult(view.Narrator.Narrate("")) is RaftScene { Plan: var plan } scene)
        {
            return FormattableString.Invariant(
                $"{url}&servers={plan.Servers}&rule={plan.Rule}&seed={plan.Seed}&acts={plan.Acts}&at={scene.End:0}");
        }

        var servers = CountServers(system, view.State.Settings, view.Scenario);
        return servers is >= SandboxPlan.MinServers and <= SandboxPlan.MaxServers ? $"{url}&servers={servers}" : url;
    }

    private static int? CountServers(SystemKind system, Settings settings, IScenario scenario)
    {
        var setting = scenario.Parameters
            .FirstOrDefault(parameter => ServerSettings.Contains(parameter.Name, StringComparer.Ordinal));
        if (setting is null)
        {
            return null;
        }

        // The sandbox counts the coordinator as a server.
        var count = SandboxPlan.ParseNumber(settings.Text(setting.Name), fallback: 0);
        return system.Id == TwoPhaseCommit ? count + 1 : count;
    }
}
