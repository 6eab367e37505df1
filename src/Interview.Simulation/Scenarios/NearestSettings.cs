using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios;

/// <summary>The result of searching for the closest settings that would make a learner's answer correct.</summary>
/// <param name="Settings">The settings, or null if none were found.</param>
/// <param name="Changes">The changed parameters (at most two), in declaration order.</param>
/// <param name="Tried">How many settings were tried.</param>
public sealed record NearestSettings(Settings? Settings, ImmutableArray<SettingChange> Changes, int Tried)
{
    /// <summary>The default maximum number of scenario runs in a search.</summary>
    public const int DefaultMaxRuns = 400;

    /// <summary>Any seed will do: no fact depends on it.</summary>
    private const ulong Seed = 1;

    /// <summary>
    /// Finds the closest settings under which a fact has a given value. Tries changing one parameter, then two,
    /// smallest changes first.
    /// </summary>
    /// <param name="settings">The starting settings, which aren't tried themselves.</param>
    /// <param name="fact">The name of one of the scenario's facts.</param>
    /// <param name="answer">The target value, in a form that <see cref="FactValue.IsMatchedBy"/> accepts.</param>
    /// <param name="cancel">Stops the search, which then reports no match.</param>
    /// <param name="maxRuns">The maximum number of runs, at least 0.</param>
    /// <returns>The nearest settings found. The result is deterministic.</returns>
    /// <exception cref="ArgumentException">There is no such fact, or the budget is out of range.</exception>
    /// <remarks>
    /// A change is measured as a fraction of the parameter's range. Changing an option or a switch counts as the whole
    /// range. For large ranges, only nearby and round values are tried. Settings are skipped if the fact's value only
    /// explains why there is no number, because the question doesn't apply.
    /// </remarks>
    public static NearestSettings Find(
        IScenario scenario,
        Settings settings,
        string fact,
        string answer,
        CancellationToken cancel,
        int maxRuns = DefaultMaxRuns)
    {
        Required.Within(maxRuns, 0, int.MaxValue);
        if (!scenario.Facts.Any(known => string.Equals(known.Name, fact, StringComparison.Ordinal)))
        {
            throw new ArgumentException($"The scenario {scenario.Id} has no fact \"{fact}\".", nameof(fact));
        }

        var words = ListWordAnswers(scenario, fact);
        var tried = 0;
        foreach (var (other, changes) in new SettingsNearby(scenario, settings).Nearest())
        {
            if (tried == maxRuns || cancel.IsCancellationRequested)
            {
                break;
            }

            tried++;
            var value = scenario.Run(other, Seed).Find(fact)!.Value;
            var isAnswer = value is not WordValue word || words.Contains(word.Word);
            if (value.IsMatchedBy(answer) && isAnswer)
            {
                return new(other, changes, tried);
            }
        }

        return new(Settings: null, [], tried);
    }

    /// <summary>Returns a fact's valid textual answers. Any other text explains why there is no number.</summary>
    private static HashSet<string> ListWordAnswers(IScenario scenario, string fact) =>
        scenario.Predictions
            .Where(prediction => string.Equals(prediction.Fact, fact, StringComparison.Ordinal))
            .SelectMany(prediction => prediction.Choices)
            .ToHashSet(StringComparer.Ordinal);
}

/// <summary>A change to one parameter's value.</summary>
/// <param name="From">The old value, in query string form.</param>
/// <param name="To">The new value.</param>
public sealed record SettingChange(Parameter Parameter, string From, string To);
