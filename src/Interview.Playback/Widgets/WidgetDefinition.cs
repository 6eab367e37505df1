using System.Collections.Immutable;
using Interview.Playback.Narrators;
using Interview.Playback.Stage;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Widgets;

/// <summary>The parts of a scenario's widget that don't depend on its settings.</summary>
public sealed class WidgetDefinition
{
    private const int DefaultMainControls = 3;

    public WidgetDefinition(IScenario scenario, ScenarioStory? story)
    {
        Scenario = scenario;
        Story = story;
        Challenges = story?.Challenges ?? [];
        Presets = CreatePresets();
        Words = story.GetSettingWords();
        Controls = CreateControls();
    }

    public IScenario Scenario { get; }

    public ScenarioStory? Story { get; }

    /// <summary>The labels of the settings and their values, as the controls show them.</summary>
    public SettingWords Words { get; }

    /// <summary>One control per setting, with the main controls first.</summary>
    public ImmutableArray<WidgetControl> Controls { get; }

    public ImmutableArray<WidgetPreset> Presets { get; }

    public ImmutableArray<Challenge> Challenges { get; }

    internal string GetLabel(DesignOutcome outcome) =>
        Story?.Legend.GetValueOrDefault(outcome.ToString().ToLowerInvariant()) ?? outcome.ToString();

    /// <summary>The story's situations. A scenario without a story offers its fixes instead.</summary>
    private ImmutableArray<WidgetPreset> CreatePresets()
    {
        if (Story is not null)
        {
            return [.. Story.Situations.Select(situation => new WidgetPreset(situation.Name, situation.Settings))];
        }

        var fixes = Scenario.Fixes.Where(fix => fix.Change.Length > 0);
        return [.. fixes.Select(fix => new WidgetPreset(fix.Name, $"{fix.Change}&{fix.Broken}"))];
    }

    private ImmutableArray<WidgetControl> CreateControls()
    {
        var declared = Story?.Controls ?? [];
        var main = declared
            .SelectMany(control => Scenario.Parameters.Where(parameter => parameter.Name == control.Key))
            .ToList();
        if (main.Count == 0)
        {
            main.AddRange(Scenario.Parameters.Take(DefaultMainControls));
        }

        // The controls must offer each value in the presets, the defaults (an empty query), and the challenges.
        var required = Presets.Select(preset => preset.Query).Append("")
            .Concat(Challenges.Select(challenge => challenge.Setup))
            .Select(query => Settings.Read(Scenario, query).Settings)
            .Concat(Challenges.Select(challenge => challenge.Solution))
            .ToList();
        return
        [
            .. main.Union(Scenario.Parameters).Select((parameter, index) =>
                WidgetControl.Create(parameter, Words.GetName(parameter)).Including(required) with
                {
                    Hue = index < main.Count ? index : null,
                    Note = FindNote(parameter),
                }),
        ];

        string FindNote(Parameter parameter)
        {
            var text = declared.FirstOrDefault(control => control.Key == parameter.Name).Value;
            return text?.Split(ScenarioStory.NoteSeparator).ElementAtOrDefault(1) ?? "";
        }
    }
}

/// <summary>A button that sets all of a widget's controls.</summary>
/// <param name="Name">Its label.</param>
/// <param name="Query">The settings that differ from the scenario's defaults.</param>
public sealed record WidgetPreset(string Name, string Query);
