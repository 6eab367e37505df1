using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios;

/// <summary>The display names of a scenario's settings and their values.</summary>
/// <param name="words">
/// Display names, keyed by parameter (<c>w</c>) or by parameter and value (<c>crash=p3</c>).
/// </param>
public sealed class SettingWords(IReadOnlyDictionary<string, string> words)
{
    /// <summary>An empty mapping, which falls back to parameter labels and raw query string values.</summary>
    public static SettingWords None { get; } = new(ImmutableDictionary<string, string>.Empty);

    /// <summary>Returns a parameter's display name, falling back to its label.</summary>
    public string GetName(Parameter parameter) => words.GetValueOrDefault(parameter.Name, parameter.Label);

    /// <summary>Returns the display text for a parameter's value, which is "yes" or "no" for a switch.</summary>
    /// <param name="value">The value, in query string form.</param>
    public string ValueOf(Parameter parameter, string value)
    {
        if (parameter is Switch)
        {
            return value == Switch.On ? "yes" : "no";
        }

        return words.GetValueOrDefault($"{parameter.Name}={value}", value);
    }

    /// <summary>Formats a setting and its value for display, such as "Replicas: 3".</summary>
    /// <param name="value">The value, in query string form.</param>
    public string Describe(Parameter parameter, string value) => $"{GetName(parameter)}: {ValueOf(parameter, value)}";

    /// <summary>Parses settings, and reports any corrected values using these display names.</summary>
    /// <param name="given">Parameter names and values, in query string form.</param>
    public SettingsReading Read(IScenario scenario, IEnumerable<KeyValuePair<string, string>> given) =>
        new SettingsReader(scenario, this).Read(given);

    /// <summary>
    /// Returns settings with one value changed, and reports any corrections using these display names.
    /// </summary>
    /// <param name="settings">The current settings.</param>
    /// <param name="name">The parameter's name.</param>
    /// <param name="value">The value, in query string form.</param>
    public SettingsReading Change(Settings settings, string name, string value) =>
        settings.With([KeyValuePair.Create(name, value)], this);
}
