using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions.Checking;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Runs;

/// <summary>Parses the untrusted URL of a scenario page.</summary>
internal sealed class ScenarioQueryParser(
    IScenario scenario, IEnumerable<KeyValuePair<string, string>> query, SettingWords words)
{
    private static readonly HashSet<string> ReservedKeys =
    [
        with(StringComparer.Ordinal),
        ScenarioState.SeedKey, ScenarioState.AskKey, ScenarioState.PredictedKey, ScenarioState.RunKey,
        ScenarioState.SteeredKey, ScenarioState.AtKey, ScenarioState.ComparisonKey, ScenarioState.SelectionKey,
    ];

    private readonly ILookup<string, string> _parameters =
        query.ToLookup(pair => pair.Key, pair => pair.Value, StringComparer.Ordinal);

    private ImmutableArray<string> _notices = [];

    /// <summary>The state that the URL requests. Invalid values are replaced and reported.</summary>
    public ScenarioState Parse()
    {
        var link = ParseRunId();
        var reading = link is null ? words.Read(scenario, ListSettings()) : Settings.Read(scenario, link.Parameters);
        _notices = reading.Notices.AddRange(_notices);
        var guess = _parameters[ScenarioState.PredictedKey].FirstOrDefault(text => !string.IsNullOrWhiteSpace(text));
        var state = new ScenarioState(scenario, words, reading)
        {
            Seed = link?.Seed ?? ParseSeed(),
            Selection = _parameters[ScenarioState.SelectionKey].FirstOrDefault() ?? "",
            Prediction = ParsePrediction(),
            IsAsked = _parameters.Contains(ScenarioState.AskKey),
            PredictedValue = guess,
            HasRun = guess is not null || link is not null || Has(ScenarioState.RunKey, ScenarioState.Yes),
        };
        state = ApplyChoices(state, link);
        state = ApplyStep(state);
        state = ApplyComparison(state);
        return state with { Notices = _notices };
    }

    private IEnumerable<KeyValuePair<string, string>> ListSettings() => _parameters
        .Where(group => !ReservedKeys.Contains(group.Key))
        .Where(group => !ScenarioLink.IsSlot(group.Key)) // The page's text uses the scenario's own words.
        .SelectMany(group => group.Select(value => KeyValuePair.Create(group.Key, value)));

    private RunId? ParseRunId()
    {
        var text = _parameters[ScenarioState.RunKey].FirstOrDefault();
        if (string.IsNullOrEmpty(text) || text == ScenarioState.Yes)
        {
            return null;
        }

        try
        {
            var link = RunLink.Read(text);
            if (link.Scenario != scenario.Id)
            {
                return Reject($"it is a run of {link.Scenario}.");
            }

            if (link.Version != scenario.Version)
            {
                return Reject(
                    $"it uses version {link.Version} of the rules, but the current version is {scenario.Version}.");
            }

            if (Settings.Read(scenario, link.Parameters).Notices is [var first, ..])
            {
                return Reject(first);
            }

            return link;
        }
        catch (FormatException malformed)
        {
            return Reject(malformed.Message);
        }
    }

    private RunId? Reject(string reason)
    {
        _notices = _notices.Add($"The link to a run cannot be used: {reason}");
        return null;
    }

    private ScenarioState ApplyChoices(ScenarioState state, RunId? link)
    {
        var choices = link?.Choices ?? [];
        if (choices.IsEmpty && !Has(ScenarioState.SteeredKey, ScenarioState.Yes))
        {
            return state;
        }

        if (scenario is not IPlayableScenario playable)
        {
            _notices = _notices.Add("This scenario has no steps to choose, so its default run is shown.");
            return state;
        }

        try
        {
            _ = playable.Steered(state.Settings, choices);
            return state with { Choices = choices, HasRun = true };
        }
        catch (ArgumentOutOfRangeException impossible)
        {
            _notices = _notices.Add($"The run in this link isn't possible. {TrimDetails(impossible.Message)}");
            return state;
        }
    }

    private ScenarioState ApplyStep(ScenarioState state)
    {
        var text = _parameters[ScenarioState.AtKey].FirstOrDefault();
        if (!state.HasRun || text is null)
        {
            return state;
        }

        var length = state.CreatePlayback().Length;
        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var at) && at <= length)
        {
            return state with { At = at };
        }

        _notices = _notices.Add($"at was “{Truncate(text)}”, which isn't a step from 0 to {length}; the end is shown.");
        return state;
    }

    private ScenarioState ApplyComparison(ScenarioState state)
    {
        var text = _parameters[ScenarioState.ComparisonKey].FirstOrDefault();
        if (!state.HasRun || string.IsNullOrEmpty(text))
        {
            return state;
        }

        var parts = text.Split('_', 2);
        var name = parts[0];
        var value = parts[^1];
        var parameter = scenario.Parameters.FirstOrDefault(known => known.Name == name);
        if (parts.Length == 1 && parameter is not null)
        {
            // A form sends the setting's name, and its value under that name.
            value = _parameters[name].FirstOrDefault() ?? ComparisonDefaults.GetAlternative(parameter, state.Settings);
        }

        var compared = state.WithComparison(name, value);
        if (compared.Comparison is null)
        {
            _notices = _notices
                .Add($"This run can't be compared with “{Truncate(text)}”: it must be another setting, such as w_2.")
                .AddRange(compared.Notices);
        }

        return compared;
    }

    private Prediction ParsePrediction()
    {
        var asked = _parameters[ScenarioState.AskKey].FirstOrDefault();
        var prediction = scenario.Predictions.FirstOrDefault(known => known.Fact == asked);
        if (asked is not null && prediction is null)
        {
            _notices = _notices.Add($"There is no prediction “{Truncate(asked)}”, so the first one is shown.");
        }

        return prediction ?? scenario.Predictions[0];
    }

    private ulong ParseSeed()
    {
        const ulong DefaultSeed = 1;
        var text = _parameters[ScenarioState.SeedKey].FirstOrDefault();
        if (text is null)
        {
            return DefaultSeed;
        }

        if (ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed))
        {
            return seed;
        }

        _notices =
            _notices.Add($"seed was “{Truncate(text)}”, which isn't a whole number, 0 or more; {DefaultSeed} is used.");
        return DefaultSeed;
    }

    private bool Has(string key, string value) => _parameters[key].Contains(value, StringComparer.Ordinal);

    /// <summary>Removes the "(Parameter …)" suffix from an argument exception's message.</summary>
    private static string TrimDetails(string text) => text.Split('(', 2)[0].TrimEnd();

    private static string Truncate(string text) => text.Length <= 40 ? text : $"{text.AsSpan(0, 40)}…";
}
