using System.Globalization;
using Interview.Playback.Races;
using Interview.Playback.Runs;
using Interview.Playback.Stage;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Widgets;

/// <summary>Everything that a widget's frame depends on.</summary>
public sealed record FrameKey(IScenario Scenario, Settings Settings, ulong Seed, string Selection)
{
    /// <summary>A figure's own words, from <see cref="FigureSlots.Filter"/>.</summary>
    public string Slots { get; init; } = "";

    public static FrameKey FromState(ScenarioState state) =>
        new(state.Scenario, state.Settings, state.Seed, state.Selection);

    /// <summary>Parses a query. Values are clamped to their range, and the first of two values wins.</summary>
    public static FrameKey Parse(IScenario scenario, string query)
    {
        var values = UrlQuery.Parse(query);
        var seedText = values[ScenarioState.SeedKey].FirstOrDefault();
        var (settings, selection) = RaceSelection.Normalize(
            scenario,
            Settings.Read(scenario, query).Settings,
            values[ScenarioState.SelectionKey].FirstOrDefault() ?? "");
        return new FrameKey(
            scenario,
            settings,
            ulong.TryParse(seedText, CultureInfo.InvariantCulture, out var seed) ? seed : SituationRunCache.Seed,
            selection);
    }
}
