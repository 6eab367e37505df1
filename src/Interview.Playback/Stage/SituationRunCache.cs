using System.Collections.Concurrent;
using Interview.Playback.Runs;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Stage;

/// <summary>Caches the runs of named situations. There are about 200, and they're the same for every user.</summary>
public sealed class SituationRunCache
{
    public const ulong Seed = 1;

    private readonly ConcurrentDictionary<(string Scenario, string Settings), ScenarioRun> _runs = new();

    /// <summary>The run of a situation, computed once.</summary>
    internal ScenarioRun GetRun(IScenario scenario, Situation situation) => _runs.GetOrAdd(
        (scenario.Id, situation.Settings),
        static (_, entry) => entry.Scenario.Run(Settings.Read(entry.Scenario, entry.Settings).Settings, Seed),
        (Scenario: scenario, situation.Settings));

    /// <summary>The run for settings referenced in content. A situation's run is computed only once.</summary>
    public ScenarioRun GetRun(IScenario scenario, Settings settings) =>
        _runs.TryGetValue((scenario.Id, settings.Query), out var run) ? run : scenario.Run(settings, Seed);

    /// <summary>The run that a page shows. Only runs with custom settings are recomputed.</summary>
    internal ScenarioRun GetRun(ScenarioState state, ScenarioStory? story)
    {
        if (state.Seed == Seed && story?.FindSituation(state.Scenario, state.Settings) is { } situation)
        {
            return GetRun(state.Scenario, situation);
        }

        return state.Run;
    }
}
