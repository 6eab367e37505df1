using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Runs;

/// <summary>A scenario page's state, all encoded in its URL: settings, seed, prediction, run, and step.</summary>
public sealed record ScenarioState
{
    internal const string SeedKey = "seed";
    internal const string AskKey = "ask";
    internal const string PredictedKey = "said";
    public const string RunKey = "run";
    internal const string SteeredKey = "by-hand";
    public const string AtKey = "at";
    internal const string ComparisonKey = "beside";
    public const string SelectionKey = "selected";
    public const string Yes = "yes";

    internal ScenarioState(IScenario scenario, SettingWords words, SettingsReading reading)
    {
        Scenario = scenario;
        Words = words;
        Settings = reading.Settings;
        Notices = reading.Notices;
        Prediction = scenario.Predictions[0];
    }

    public IScenario Scenario { get; }

    /// <summary>The display labels of the settings and their values.</summary>
    public SettingWords Words { get; }

    public Settings Settings { get; internal init; }

    public ulong Seed { get; internal init; } = 1;

    /// <summary>What the user selected in the picture, such as the replicas that are down.</summary>
    public string Selection { get; internal init; } = "";

    /// <summary>The question that the URL's <c>ask</c> names, or else the scenario's first.</summary>
    public Prediction Prediction { get; internal init; }

    /// <summary>Whether the link asks that question.</summary>
    public bool IsAsked { get; internal init; }

    /// <summary>What the learner predicted, or null.</summary>
    public string? PredictedValue { get; internal init; }

    /// <summary>Whether the URL names a run, not just settings.</summary>
    public bool HasRun { get; internal init; }

    /// <summary>The choices of a steered run, or null for the scenario's default run.</summary>
    public ImmutableArray<ushort>? Choices { get; internal init; }

    /// <summary>The zero-based step to show, or null for the end.</summary>
    public int? At { get; internal init; }

    /// <summary>The choices up to the current step, or null for the scenario's default run.</summary>
    public ImmutableArray<ushort>? ChoicesToMoment => Choices is { } all ? all[..(At ?? all.Length)] : null;

    /// <summary>The setting that the URL's <c>beside</c> compares, or null.</summary>
    public SettingChange? Comparison { get; internal init; }

    /// <summary>A message for each URL parameter that was invalid or adjusted.</summary>
    public ImmutableArray<string> Notices { get; internal init; }

    /// <summary>Whether runs of this scenario can be steered.</summary>
    public bool IsPlayable => Scenario is IPlayableScenario;

    /// <summary>The run for these settings. It's recomputed on each access to keep circuits small.</summary>
    public ScenarioRun Run => Scenario.Run(Settings, Seed);

    /// <summary>The ID that reproduces the displayed run.</summary>
    public RunId Id => new(Scenario.Id, Scenario.Version, Settings.Query, Seed, Choices ?? []);

    /// <summary>The shareable URL of this state.</summary>
    public string Address
    {
        get
        {
            var values = new Dictionary<string, string?>(StringComparer.Ordinal)
            {
                [SeedKey] = HasRun || Seed == 1 ? null : Seed.ToString(CultureInfo.InvariantCulture),
                [RunKey] = HasRun ? RunLink.Write(Id) : null,
                [SteeredKey] = HasRun && Choices is { IsEmpty: true } ? Yes : null,
                [AtKey] = HasRun ? At?.ToString(CultureInfo.InvariantCulture) : null,
                [ComparisonKey] = HasRun && Comparison is { } change ? $"{change.Parameter.Name}_{change.To}" : null,
                [AskKey] = IsAsked ? Prediction.Fact : null,
                [PredictedKey] = PredictedValue,
                [SelectionKey] = Selection.Length == 0 ? null : Selection,
            };
            var page = $"/scenarios/{Scenario.Id}";
            return UrlQuery.Append(HasRun ? page : $"{page}?{Settings.Query}", values);
        }
    }

    /// <summary>Parses a URL. Invalid values are replaced and reported.</summary>
    internal static ScenarioState Parse(
        IScenario scenario, IEnumerable<KeyValuePair<string, string>> query, SettingWords? words = null) =>
        new ScenarioQueryParser(scenario, query, words ?? SettingWords.None).Parse();

    /// <summary>The fact that the prediction is about.</summary>
    public Fact GetAnswer(ScenarioRun run) =>
        run.Facts.Single(fact => fact.Definition.Name == Prediction.Fact);

    /// <summary>Whether the run matches the prediction, or null if none was made.</summary>
    public bool? IsPredictionCorrect(ScenarioRun run) =>
        PredictedValue is null ? null : GetAnswer(run).Value.IsMatchedBy(PredictedValue);

    /// <summary>The settings of the comparison run, or null.</summary>
    public Settings? ComparisonSettings =>
        Comparison is { } change ? Settings.With(change.Parameter.Name, change.To).Settings : null;

    /// <summary>Creates a playback of the run, positioned at the current step.</summary>
    internal IPlayback CreatePlayback()
    {
        var playback = Choices is { } choices
            ? ((IPlayableScenario)Scenario).Steered(Settings, choices)
            : Run.Recorded();
        playback.GoTo(Math.Min(At ?? playback.Length, playback.Length));
        return playback;
    }

    /// <summary>Adds a comparison in which one parameter has a different value.</summary>
    /// <param name="parameter">The parameter's name, or null to remove the comparison.</param>
    /// <param name="value">
    /// The value to compare. If it conflicts with the other settings, it's rejected with a notice.
    /// </param>
    internal ScenarioState WithComparison(string? parameter, string value)
    {
        var changed = Scenario.Parameters.FirstOrDefault(known => known.Name == parameter);
        if (changed is null)
        {
            return this with { Notices = [], Comparison = null };
        }

        var reading = Words.Change(Settings, changed.Name, value);
        if (!reading.Notices.IsEmpty || reading.Settings.Equals(Settings))
        {
            return this with { Notices = reading.Notices, Comparison = null };
        }

        var change = new SettingChange(changed, Settings.Text(changed.Name), reading.Settings.Text(changed.Name));
        return this with { Notices = reading.Notices, Comparison = change };
    }

    /// <summary>Returns to the state before the run.</summary>
    public ScenarioState WithoutRun() =>
        this with
        {
            IsAsked = false,
            PredictedValue = null,
            HasRun = false,
            Choices = null,
            At = null,
            Comparison = null,
        };

    /// <summary>Shows a steered run at one of its steps.</summary>
    /// <param name="choices">The index chosen at each step.</param>
    /// <param name="at">The zero-based step to show, or null for the end.</param>
    public ScenarioState WithChoices(ImmutableArray<ushort> choices, int? at = null) =>
        this with { IsAsked = false, PredictedValue = null, Choices = choices, At = at, HasRun = true, Notices = [] };

    /// <summary>Moves to a step of the run, or to its end if null.</summary>
    public ScenarioState WithStep(int? at) => this with { At = at };
}
