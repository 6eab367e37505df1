using Interview.Playback.Drawing;
using Interview.Playback.Narrators.Elections;
using Interview.Simulation.Sandbox.Runs;
using Interview.Simulation.Sandbox.Systems;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Widgets;

/// <summary>The link from a scenario to the same system in the sandbox.</summary>
internal static class SandboxLink
{
    private const string TwoPhaseCommit = "commit";

    /// <summary>The settings that can hold a scenario's number of servers.</summary>
    private static readonly string[] ServerSettings = ["n", "acceptors", "nodes"];

    /// <summary>Keeps the run if it's the sandbox's own, and otherwise the number of servers, if that fits.</summary>
    /// <returns>Null if the sandbox doesn't have the scenario's system.</returns>
    public static string? FindUrl(WidgetDefinition widget, Settings settings, StageScene result)
    {
        if (SystemKind.Find(widget.Story?.Sandbox) is not { } system)
        {
            return null;
        }

        var url = $"/sandbox?system={system.Id}";
        if (result is RaftScene { Plan: var plan } scene)
        {
            return FormattableString.Invariant(
                $"{url}&servers={plan.Servers}&rule={plan.Rule}&seed={plan.Seed}&acts={plan.Acts}&at={scene.End:0}");
        }

        var servers = CountServers(system, settings, widget.Scenario);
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
