using System.Collections.Immutable;
using System.Globalization;
using Interview.Playback.Narrators;
using Interview.Playback.Runs;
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

    /// <summary>The story's situations, and then each fix that none of them applies.</summary>
    private ImmutableArray<WidgetPreset> CreatePresets()
    {
        var situations = Story?.Situations ?? [];
        var covered = situations.Select(situation => Settings.Read(Scenario, situation.Settings).Settings).ToList();
        var renamer = new RunRenamer(Story);
        var fixes = Scenario.Fixes
            .Where(fix => fix.Change.Length > 0 && !covered.Any(settings => Applies(settings, fix)))
            .Select(fix => new WidgetPreset(renamer.Rewrite(fix.Name), $"{fix.Change}&{fix.Broken}"));
        return [.. situations.Select(situation => new WidgetPreset(situation.Name, situation.Settings)), .. fixes];
    }

    /// <summary>Whether the settings make the fix's choices, and move its numbers in the same direction.</summary>
    private bool Applies(Settings settings, Fix fix)
    {
        var broken = Settings.Read(Scenario, fix.Broken).Settings;
        return UrlQuery.Parse(fix.Change).All(change =>
            settings.Text(change.Key) == change.First()
            || MoveInSameDirection(broken.Text(change.Key), settings.Text(change.Key), change.First()));
    }

    private static bool MoveInSameDirection(string original, string first, string second)
    {
        if (ParseNumber(original) is not { } start)
        {
            return false;
        }

        return start.CompareTo(ParseNumber(first)) == start.CompareTo(ParseNumber(second));
    }

    private static decimal? ParseNumber(string text) =>
        decimal.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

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

        // The controls must offer each value in the presets, the defaults (an empty query), and the solutions.
        var required = Presets.Select(preset => preset.Query).Append("")
            .Select(query => Settings.Read(Scenario, query).Settings)
            .Concat(Challenges.Select(challenge => challenge.Solution))
            .ToList();
        return
        [
            .. main.Union(Scenario.Parameters).Select((parameter, index) =>
                WidgetControl.Create(parameter, Words.NameOf(parameter)).Including(required) with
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
