using System.Collections.Immutable;
using Interview.Playback.Narrators;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Widgets;

/// <summary>A widget as a page first shows it.</summary>
public sealed class WidgetModel
{
    private const int MaxMainControls = 4;
    private const int MaxPresets = 4;

    /// <summary>Lays out a widget.</summary>
    /// <param name="definition">The scenario's widget.</param>
    /// <param name="settings">The settings that it opens on.</param>
    /// <param name="frame">Their result.</param>
    /// <param name="presets">Replaces the scenario's presets. The settings in which they differ stay in view.</param>
    public WidgetModel(
        WidgetDefinition definition, Settings settings, WidgetFrame frame, IReadOnlyList<WidgetPreset>? presets = null)
    {
        Definition = definition;
        Words = definition.Words;
        GetLabel = definition.GetLabel;
        Frame = frame;
        PageUrl = $"/scenarios/{definition.Scenario.Id}";
        Query = settings.Query;
        Lead = definition.Story?.Summary;
        Assumptions = definition.Story?.Assumptions;
        var offered = (presets ?? definition.Presets).Take(MaxPresets);
        Presets = [.. offered.Select(preset => preset with { Query = Read(preset).Query })];

        var shown = (presets ?? []).Select(Read).Append(settings).ToList();
        Controls = [.. definition.Controls.Select(control => control.Including(shown))];

        var differing = Controls
            .Where(control => shown.Any(other => other.Text(control.Name) != settings.Text(control.Name)));
        var usual = Controls.Where(control =>
            frame.MainControls?.Contains(control.Name, StringComparer.Ordinal) ?? control.Hue is not null);
        MainControls = [.. differing.Union(usual).Take(MaxMainControls)];

        Settings Read(WidgetPreset preset) => Settings.Read(definition.Scenario, preset.Query).Settings;
    }

    /// <summary>Lays out a widget without a scenario, such as a program's.</summary>
    public WidgetModel(WidgetFrame frame, string pageUrl, params ImmutableArray<WidgetControl> controls)
    {
        Frame = frame;
        PageUrl = pageUrl;
        Presets = [];
        Controls = controls;
        MainControls = controls;
    }

    public WidgetDefinition Definition => field ?? throw new InvalidOperationException("There's no scenario.");

    public SettingWords Words { get; init; } = SettingWords.None;

    public Func<DesignOutcome, string> GetLabel { get; init; } = outcome => $"{outcome}";

    /// <summary>The settings, if any, as a query.</summary>
    public string Query { get; init; } = "";

    public WidgetFrame Frame { get; }

    /// <summary>The scenario's sentence that says who is who.</summary>
    public string? Lead { get; }

    public string? Assumptions { get; }

    /// <summary>The frame for the script. A read-only board is already in the page, and never needed again.</summary>
    public string FrameJson
    {
        get
        {
            var hasReadOnlyBoard = Frame.Race is { Tiles: "" };
            var frame = hasReadOnlyBoard ? Frame with { Race = new("") } : Frame;
            return frame.ToJson();
        }
    }

    /// <summary>The presets in view, each with all of its settings.</summary>
    public ImmutableArray<WidgetPreset> Presets { get; }

    public ImmutableArray<WidgetControl> Controls { get; }

    public ImmutableArray<WidgetControl> MainControls { get; }

    /// <summary>Puts an embed's own node names into a label.</summary>
    public Func<string, string> Rename { get; init; } = label => label;

    public string PageUrl { get; }
}
