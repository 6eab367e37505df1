using System.Collections.Concurrent;
using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Races;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Simulation.Scenarios;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Web.Simulations.Widgets;

/// <summary>Computes widget frames, and keeps the recently used ones. They're the same for every user.</summary>
internal sealed class WidgetFrameCache(QuestionBank bank)
{
    private const long MaxBytes = 32 * 1024 * 1024;

    /// <summary>Roughly what a frame takes in memory for each character of its JSON.</summary>
    private const int BytesPerCharacter = 4;

    private const int BytesPerRaceRun = 20_000;

    /// <summary>Shared by all versions of the content, so that reloading it doesn't add to the limit.</summary>
    private static readonly MemoryCache Frames = new(new MemoryCacheOptions { SizeLimit = MaxBytes });

    private readonly Guid _version = Guid.NewGuid();
    private readonly ConcurrentDictionary<IScenario, WidgetDefinition> _definitions = new();

    public WidgetFrame? Find(FrameKey key) => Frames.Get<WidgetFrame>((_version, key));

    /// <summary>Gets a frame, computing it if necessary.</summary>
    /// <param name="rename">Puts an embed's own node names into a text. Such frames aren't cached.</param>
    public WidgetFrame GetOrCreate(FrameKey key, Func<string, string>? rename = null)
    {
        if (rename is not null)
        {
            return Create(key, rename);
        }

        return Frames.GetOrCreate((_version, key), entry =>
        {
            var frame = Create(key, rename: null);
            entry.Size = BytesPerCharacter * (frame.ToJson().Length + key.Selection.Length + key.Slots.Length);
            return frame;
        })!;
    }

    public WidgetModel CreateModel(
        FrameKey key, IReadOnlyList<WidgetPreset>? presets = null, Func<string, string>? rename = null) =>
        new(GetDefinition(key.Scenario), key.Settings, GetOrCreate(key, rename), presets)
        {
            Rename = rename ?? (label => label),
        };

    /// <summary>All orders of a race share one run, which counts every interleaving.</summary>
    private static ScenarioRun GetRaceRun(FrameKey key) => Frames.GetOrCreate(key with { Selection = "" }, entry =>
    {
        entry.Size = BytesPerRaceRun;
        return key.Scenario.Run(key.Settings, key.Seed);
    })!;

    private WidgetDefinition GetDefinition(IScenario scenario) => _definitions.GetOrAdd(
        scenario,
        static (scenario, stories) => new(scenario, stories.FirstOrDefault(story => story.Slug == scenario.Id)),
        bank.Stories);

    private WidgetFrame Create(FrameKey key, Func<string, string>? rename)
    {
        var run = RaceNarrator.Narrates(key.Scenario)
            ? GetRaceRun(key with { Slots = "" })
            : key.Scenario.Run(key.Settings, key.Seed);
        var wording = new RunWording(FigureSlots.Parse(key.Slots), HidesFix: false);
        return WidgetFrame.Create(GetDefinition(key.Scenario), key.Settings, GetRun, key.Selection, rename, wording);

        ScenarioRun GetRun(Settings settings) =>
            settings.Equals(key.Settings) ? run : key.Scenario.Run(settings, key.Seed);
    }
}
